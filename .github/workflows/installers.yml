# Builds the installers of a release, each on the system that it is for. A tag makes a draft of a release of them, with
# notes and checksums. A person tries the installers, then publishes the draft. docs/publish.md has the steps.
name: Installers
on:
  push:
    tags: ['v*']
  workflow_dispatch:
permissions:
  contents: read
# The app looks there for newer versions.
env:
  LOCKSTEP_RELEASES: https://github.com/${{ github.repository }}/releases/latest
  # Its invitations lead there. Without one they begin with lockstep://
  LOCKSTEP_SITE: ${{ vars.LOCKSTEP_SITE }}

jobs:
  # Fails in seconds on what would otherwise fail after the builds, or in the workflow Site.
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      - run: node scripts/check-release.mjs
        env:
          IS_PRIVATE: ${{ github.event.repository.private }}
          LOCKSTEP_FORWARDER: ${{ vars.LOCKSTEP_FORWARDER }}
          CLOUDFLARE_ACCOUNT_ID: ${{ vars.CLOUDFLARE_ACCOUNT_ID }}
          HAS_CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_API_TOKEN != '' }}

  build:
    needs: check
    strategy:
      fail-fast: false
      matrix:
        # The Mac of this list has a chip by Apple, and so have the Macs that its installer is for.
        system: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      # Root installs the libraries that are missing.
      - if: runner.os == 'Linux'
        run: sudo env "PATH=$PATH" "LOCKSTEP_RELEASES=$LOCKSTEP_RELEASES" "LOCKSTEP_SITE=$LOCKSTEP_SITE" CI=true npm run pack -- --installers
      - if: runner.os != 'Linux'
        run: npm run pack -- --installers
      - if: runner.os == 'Linux'
        run: sudo env "PATH=$PATH" CI=true npm run pack -- --server
      - uses: actions/upload-artifact@v6
        with:
          name: lockstep-${{ matrix.system }}
          path: |
            release/*.AppImage
            release/*.deb
            release/*.tar.gz
            release/*.tgz
            release/*.dmg
            release/*.exe
            release/*.zip
            release/*.blockmap
            release/latest*.yml
          if-no-files-found: error

  draft:
    if: github.ref_type == 'tag'
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
      # Both for a signed statement that these files were made here, from this commit.
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      - run: node scripts/check-release.mjs > notes.md
      - uses: actions/download-artifact@v7
        with:
          path: files
          merge-multiple: true
      - run: (cd files && sha256sum -- *) > SHA256SUMS.txt && mv SHA256SUMS.txt files
      - uses: actions/attest-build-provenance@v4
        with:
          subject-path: files/*
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Lockstep ${GITHUB_REF_NAME#v}" --notes-file notes.md files/*
        env:
          GH_TOKEN: ${{ github.token }}
