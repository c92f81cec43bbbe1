#!/usr/bin/env bash
# Runs in the machine of make test-bond, whose kernel has bonding and VLANs.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

say "Linux $(uname -r)"
step "load Mainstay's image" timeout 600 docker load --input images/mainstay.tar
bash check/container.sh mainstay.invalid/mainstay:dev bond.sh
say PASSED
