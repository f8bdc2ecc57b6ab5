# `npm test` on the three systems that the app is made for, and the checks and the long suite on Linux.
name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      - run: npm run check

  test:
    strategy:
      # What fails on one system says nothing about the others.
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      # Root may cut networks and mount small disks for the tests, and install the libraries that are missing.
      - if: runner.os == 'Linux'
        run: sudo env "PATH=$PATH" CI=true npm test -- --forbid-skips
      - if: runner.os != 'Linux'
        run: npm test

  long:
    strategy:
      fail-fast: false
      matrix:
        # `lanesOf.long` in scripts/lib/tiers.mjs.
        tier: [integration, sim, fuzz, processes, app, stories, year]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      - run: sudo env "PATH=$PATH" CI=true npm run test:long -- --forbid-skips --tier ${{ matrix.tier }}
