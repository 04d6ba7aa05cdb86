#!/usr/bin/env bash
# Runs the tests of the drop-in replacement with each version of Vert.x that members support, and prints one line for
# each. Or only with those given, as VERSION:VERSION_OF_CORE. Each takes some minutes, and builds in target anew. Not part
# of the build.
set -uo pipefail
cd "$(dirname "$0")/../../.."
[ $# -gt 0 ] || set -- 5.1.6:5.1.10 5.2.3:5.2.5
tests=VertxLockContractIT,VertxCounterContractIT,DropInIT,DropInLeaveIT,SingleMemberIT,DemoCommandIT
logs=$(mktemp -d)
for pair in "$@"; do
  vertx=${pair%:*}
  core=${pair#*:}
  if mvn -B -ntp clean verify -Dvertx.version="$vertx" -Dvertx.core.version="$core" \
    -Dinvoker.skip -Dtest=SupportedVersionsTest -Dit.test="$tests" \
    -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false > "$logs/$vertx" 2>&1; then
    result=passed
  else
    result="failed, see $logs/$vertx"
  fi
  echo "Vert.x $vertx, core $core: $result"
done
