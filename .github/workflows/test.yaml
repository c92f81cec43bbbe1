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
    - run: bash .ci/run
    - if: failure()
      uses: actions/upload-artifact@v4
      with:
        name: failures
        path: |
          e2e/target/failures
          **/target/*-reports
        retention-days: 14
