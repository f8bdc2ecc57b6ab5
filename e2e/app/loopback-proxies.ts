/** Debian's Caddy and nginx as in docs/server.md, but on loopback, and with certificates of their own. */
import { execFileSync, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { freePort } from '../free-port.ts';
import type { AppLauncher } from './electron-app.ts';

const caddyConfig = (port: number, upstream: number): string => `{
  admin off
  skip_install_trust
  auto_https disable_redirects
}
https://caddy.localhost:${port} {
  bind 127.0.0.1
  tls internal
  reverse_proxy 127.0.0.1:${upstream}
}`;

const nginxConfig = (port: number, upstream: number): string => `
daemon off; master_process off; pid nginx.pid; error_log stderr notice; events {}
http {
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${kind};`).join(' ')}
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate cert.pem;
    ssl_certificate_key key.pem;
    access_log off;
    location / {
      proxy_pass http://127.0.0.1:${upstream};
      proxy_http_version 1.1;
      proxy_set_header Upgrade $http_upgrade;
      proxy_set_header Connection $http_connection;
      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
    }
  }
}`;

const SELF_SIGN = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=nginx -keyout key.pem -out cert.pem';

export async function startProxy(
  launcher: AppLauncher,
  name: 'caddy' | 'nginx',
  upstream: number,
): Promise<{ origin: string; stop: () => void }> {
  const [cwd, port, isCaddy] = [launcher.folder, await freePort(), name === 'caddy'];
  const config = join(cwd, isCaddy ? 'Caddyfile' : 'nginx.conf');
  writeFileSync(config, (isCaddy ? caddyConfig : nginxConfig)(port, upstream));
  if (!isCaddy) execFileSync('openssl', SELF_SIGN.split(' '), { cwd, stdio: 'ignore' });
  const env = { ...process.env, XDG_CONFIG_HOME: cwd, XDG_DATA_HOME: cwd };
  const proxy = spawn(name, isCaddy ? ['run'] : ['-p', cwd, '-c', config], { cwd, env });
  const stop = (): void => void proxy.kill('SIGKILL');
  launcher.onClose(async () => stop());
  let log = '';
  proxy.stderr.on('data', (text) => (log += text));
  await expect.poll(() => log).toMatch(/certificate obtained successfully|getrlimit/);
  return { origin: `https://${name}.localhost:${port}`, stop };
}
