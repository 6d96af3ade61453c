# Runs ./check for each change, and all shards of the soak at night.
name: check

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    name: ${{ matrix.part && format('soak {0}/6', matrix.part) || 'check' }}
    strategy:
      fail-fast: false
      matrix:
        # 0 stands for ./check, and the other numbers for the parts of the soak.
        part: ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '[0]' || '[1, 2, 3, 4, 5, 6]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The tests compare Quorate with the corosync of Debian 12. They create namespaces, mount file systems and boot containers.
    container:
      image: debian:12
      options: --privileged --init --cgroupns=host --shm-size=2g
    steps:
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates zstd
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v4
        with:
          # The tests of rolling upgrades build old commits.
          fetch-depth: 0
          persist-credentials: false
      # With the ledger of the night before, a failed shard keeps its seed until it passes.
      - if: matrix.part != 0
        uses: actions/cache/restore@v4
        with:
          path: tests/soak/ledger
          key: ledger-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ledger-
      - if: matrix.part != 0
        run: git show HEAD:tests/soak/ledger >>tests/soak/ledger
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25

      - if: matrix.part == 0
        run: ./check
      - if: matrix.part != 0
        run: ./check --soak --shard ${{ matrix.part }}/6

      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: results-${{ matrix.part }}-${{ github.run_attempt }}
          path: |
            target/check/*.log
            target/check/soak
            tests/soak/ledger

  # The parts share one ledger, because a new line in the table moves shards to other parts.
  ledger:
    needs: check
    if: always() && github.event_name != 'push' && github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: results-*
      - run: |
          mkdir -p tests/soak
          sort -u results-*/tests/soak/ledger >tests/soak/ledger
      - uses: actions/cache/save@v4
        with:
          path: tests/soak/ledger
          key: ledger-${{ github.run_id }}-${{ github.run_attempt }}
