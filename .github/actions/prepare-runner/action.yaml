name: prepare the runner
description: Gives GitHub's runner what e2e/lab/preflight.sh asks for, and JDK 25.
runs:
  using: composite
  steps:
  - uses: actions/setup-java@v4
    with: {distribution: temurin, java-version: "25", cache: maven}
  - name: Raise the limits for inotify, which all nodes share
    shell: bash
    run: sudo sysctl -w fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=524288
  - name: Free disk space, of which the runner promises only 14 GB
    shell: bash
    run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet /opt/hostedtoolcache/CodeQL
  - shell: bash
    run: bash e2e/lab/preflight.sh test
