name: Seeds and mutants

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  simulate:
    name: ${{ matrix.test }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include:
          - { test: LockSimulationTest, seeds: carabiner.seeds=10000 }
          - { test: DirectorySimulationTest, seeds: carabiner.seeds=2000 }
          - { test: ConsensusSimulationTest, seeds: carabiner.seeds=1000 }
          - { test: GroupSimulationTest, seeds: carabiner.seeds=10000 }
          - { test: PowerSimulationTest, seeds: carabiner.seeds=10000 }
          - { test: SpreadSimulationTest, seeds: carabiner.seeds=10000 }
          - { test: LoadSimulationTest, seeds: carabiner.seeds=200 }
          - { test: SlowDiskSimulationTest, seeds: carabiner.seeds=200 }
          - { test: LeaderSimulationTest, seeds: carabiner.seeds=100 }
          - { test: MembershipSimulationTest, seeds: carabiner.seeds=10000 }
          - { test: KeyedOrderSimulationTest, seeds: carabiner.seeds=10000 }
          - { test: MutantsTest, seeds: carabiner.mutants=10000 }
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false

      - uses: ./.github/actions/tools

      # The seeds repeat after 200 runs. Odd runs take them from 1000000 on, where semaphores have mixed limits.
      # The tests that mutants name must keep theirs.
      - name: Choose the first seed
        if: matrix.test != 'MutantsTest'
        run: echo "FIRST=$((GITHUB_RUN_NUMBER % 2 * 1000000 + GITHUB_RUN_NUMBER / 2 % 100 * 10000 + 1))" >> "$GITHUB_ENV"

      - run: >-
          mvn -B -ntp -Psimulate test -Dtest.timeout=6600
          -Dtest=${{ matrix.test }} -D${{ matrix.seeds }} -Dcarabiner.first="${FIRST:-1}"
        timeout-minutes: 230

      - name: Upload the reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.test }}
          retention-days: 14
          path: |
            target/surefire-reports
            target/mutants.md
