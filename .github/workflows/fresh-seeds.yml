# The test suites use fixed seeds. This looks for new failures with fresh ones; e2e/README.md says where a failed seed is kept.
name: Fresh seeds
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
permissions:
  contents: read

jobs:
  search:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: simulator
            command: npm run sim -- --minutes=20
          - name: simulator with a liar
            command: npm run sim -- --minutes=20 --liars
          - name: model of recovery
            command: npm run sim -- --recovery --runs=100000
          - name: fuzzers
            command: npm run fuzz -- --runs=20000 --keep
          - name: property tests
            command: LOCKSTEP_SEED=$RANDOM$RANDOM npx vitest run --project=unit:* --project=integration:* --project=stories
          - name: all that the long suite samples
            command: npm run test:long -- --all
          - name: nemesis
            command: for run in {1..10}; do npx node e2e/processes/trials/nemesis.ts --minutes 1 || exit; done
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      # Root may cut networks for the nemesis.
      - run: sudo env "PATH=$PATH" CI=true bash -c 'npm run build && ${{ matrix.command }}' 2>&1 | tee output.txt
        shell: bash
      # The output names the seed, and the fuzzers have added their failing input.
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.name }}
          path: |
            output.txt
            e2e/fuzz/kept
