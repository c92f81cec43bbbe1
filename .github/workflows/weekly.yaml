# Runs each part of make e2e-all on a runner of its own.
name: weekly
on:
  schedule:
  - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
    - uses: actions/checkout@v4
    - id: list
      run: echo "parts=$(awk '/^[a-z]/ {print $1}' e2e/parts.txt | jq -cRn '[inputs]')" >>"$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v4
      with:
        fetch-depth: 0 # the part upgrade builds an earlier release
    - uses: ./.github/actions/prepare-runner
    - run: make e2e-all PART="$PART"
      env:
        PART: ${{ matrix.part }}
    - if: failure() || cancelled()
      uses: actions/upload-artifact@v4
      with:
        name: failures-${{ matrix.part }}
        path: |
          e2e/target/failures
          e2e/target/parts
          e2e/target/failsafe-reports
        retention-days: 14
