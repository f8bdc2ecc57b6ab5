/** Shows an invite link as a QR code. */
import encodeQR from 'qr';
import { type CSSProperties, useMemo } from 'react';
import { t } from '../../shared/i18n/texts.ts';

/** Width of the blank border that scanners need, in QR modules. */
const QUIET_ZONE = 4;

/** The link as a QR code: one path, black on white in both themes, because scanners expect that. */
export function QrCode({ label, text }: { readonly text: string; readonly label: string }) {
  const code = useMemo(() => drawCode(text), [text]);
  if (code === null) {
    return <p className="field-hint">{t.invite.noCode}</p>;
  }
  return (
    <svg
      className="qr"
      role="img"
      aria-label={label}
      viewBox={`0 0 ${code.size} ${code.size}`}
      style={{ '--modules': code.size } as CSSProperties}
      shapeRendering="crispEdges"
    >
      <path className="qr-light" d={`M0 0h${code.size}v${code.size}H0z`} />
      <path className="qr-dark" d={code.path} />
    </svg>
  );
}

function drawCode(text: string): { readonly size: number; readonly path: string } | null {
  let cells: boolean[][];
  try {
    cells = encodeQR(text, 'raw', { ecc: 'low', border: QUIET_ZONE });
  } catch {
    // The encoder throws only for a text beyond the largest code, 2,953 bytes.
    return null;
  }
  const path = cells
    .flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : '')))
    .join('');
  return { size: cells.length, path };
}
