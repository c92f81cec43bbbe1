# Runs .ci/run, and keeps what failed tests leave behind.
name: test
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v4
    - uses: ./.github/actions/prepare-runner
    - run: bash .ci/run
    - if: failure() || cancelled()
      uses: actions/upload-artifact@v4
      with:
        name: failures
        path: |
          e2e/target/failures
          e2e/target/logs
          **/target/*-reports
        retention-days: 14
