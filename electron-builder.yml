# How Lockstep is packaged. `npm run pack` makes the unpacked app and a portable archive for the
# platform it runs on. .github/workflows/installers.yml makes the installers.
appId: chat.lockstep.app
productName: Lockstep
copyright: Copyright © 2026 Lockstep contributors
directories:
  output: release
  buildResources: build

# Everything but the addons is bundled into dist/. Logs are readable without source maps: the main process is not minified.
files:
  - dist/**
  - '!dist/**/{.built-from,licences.*,*.map,*.br}'
  - '!dist/{playground,server,site}/**'
  - package.json
  - LICENSE
  # The icon in the tray, and in the menu bar of macOS.
  - build/icons/32x32.png
  - build/menu-bar/*.png
  - '!node_modules/**'
  - node_modules/better-sqlite3/{package.json,LICENSE,lib/**}
  - node_modules/better-sqlite3/prebuilds/${platform}-${arch}.node
  - node_modules/{sodium,udx}-native/{package.json,LICENSE}
  - node_modules/{sodium,udx}-native/prebuilds/${platform}-${arch}/*.node
  - node_modules/@node-datachannel/${platform}-${arch}*/{package.json,*.node}
# The menu opens it, and no other program could read it in the archive.
extraResources:
  - from: dist/licences.txt
    to: licences.txt
asar: true
asarUnpack:
  - '**/*.node'
# The addons' prebuilt binaries speak Node-API: nothing is compiled for a release.
npmRebuild: false
afterPack: build/after-pack.mjs

electronFuses:
  # Fuses change the program, and a Mac starts no program whose signature no longer fits.
  resetAdHocDarwinSignature: true
  runAsNode: false
  # The app has no cookies, and on macOS their key would make an unsigned app ask for the password after each update.
  enableCookieEncryption: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  # The page is served by a scheme of its own and never from file:.
  grantFileProtocolExtraPrivileges: false

protocols:
  - name: Lockstep invite
    schemes: [lockstep]

artifactName: ${productName}-${version}-${os}-${arch}.${ext}

toolsets:
  # Its runtime needs no libfuse2, which Ubuntu no longer installs.
  appimage: 1.0.3
linux:
  target: [AppImage, deb, tar.gz]
  # `lockstep` is the command of the headless peer.
  executableName: lockstep-desktop
  # Names the .desktop file as package.json does. Docks find a window's icon, name and unread number by it.
  syncDesktopName: true
  category: Network;InstantMessaging
  synopsis: Group chat without a server
  description: >-
    Every peer holds the whole history, in one order that all of them agree on. No server, no
    account.
  maintainer: Lockstep contributors <lockstep@users.noreply.github.com>
  icon: build/icons
  # Says in the archive what to do where the system forbids the sandbox.
  extraFiles:
    - from: docs/install.md
      to: install.md
mac:
  target: [dmg, zip]
  category: public.app-category.social-networking
  icon: build/icon.png
  # For all of its programs: the one that records is not the one that is started.
  entitlements: build/entitlements.mac.plist
  entitlementsInherit: build/entitlements.mac.plist
  # Without these macOS keeps programs from everybody in the same network, and from the microphone.
  extendInfo:
    NSMicrophoneUsageDescription: Lockstep records voice messages when you press the microphone, and sends your voice in calls.
    NSCameraUsageDescription: Lockstep sends your picture when you switch the camera on in a call.
    NSLocalNetworkUsageDescription: Lockstep talks with the computers of your group in this network.
    NSBonjourServices: [_lockstep._tcp]
win:
  target: [nsis, zip]
  icon: build/icon.png
nsis:
  include: build/installer.nsh
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true
deb:
  # Electron loads libnotify and libsecret when it first needs them. With a version, a stand-in for libasound2 won't do.
  depends:
    # The prebuilt SQLite needs it.
    - libc6 (>= 2.34)
    - libgtk-3-0
    - libnss3
    - libx11-xcb1
    - libasound2 (>= 1.0.17)
    - libgbm1
    - libxss1
    - libxtst6
    - libnotify4
    - libsecret-1-0
    - xdg-utils
  # Without it, emoji are boxes on a small Debian.
  recommends: [fonts-noto-color-emoji]
publish: null
