name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# A new push to a pull request cancels the run of the push before it.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 105
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false

      - uses: ./.github/actions/tools

      # .ci/install fetches actionlint, Caddy and versions of Python with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none

      # .ci/install uses apt-get only as root, and a missing program fails its tests. Tests that need root, such as
      # those with network namespaces, are skipped on this runner.
      - name: Install the programs that tests use
        run: |
          sudo apt-get update -qq
          sudo apt-get install -qq --no-install-recommends haproxy nginx postgresql prometheus strace uwsgi-plugin-python3

      # Ubuntu allows both only to root by default.
      - name: Let Chromium create its sandbox, and strace attach to a member
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 kernel.yama.ptrace_scope=0

      # A time-out of the step counts as a failure, so the reports are uploaded then too.
      - run: .ci/run
        timeout-minutes: 90

      - name: Upload the reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports
          retention-days: 14
          path: |
            target/surefire-reports
            target/failsafe-reports
            target/quick/surefire-reports
            target/bench/*-reports
            target/unusual-folder/*/target/*-reports
            target/test-run
            target/live-it*
            target/it/consumers/build.log
