#!/usr/bin/env bash
# Records the classes of a commit as COMMIT.jar in src/test/resources/releases. Tests run members and clients from the
# jars that ReleasedJar lists. Record each release: src/test/scripts/record-release.sh COMMIT
set -euo pipefail
cd "$(dirname "$0")/../../.."
target=$PWD/src/test/resources/releases
commit=$(git rev-parse --short "$1^{commit}")
work=$(mktemp -d)
trap 'git worktree remove --force "$work/tree"; rm -r "$work"' EXIT
git worktree add --quiet --detach "$work/tree" "$commit"
(
  cd "$work/tree"
  # Without names and lines for debuggers, the jar is a seventh smaller.
  mvn -q -B -ntp compile -Dmaven.compiler.debuglevel=none
  format=$(sed -n 's/.* NEWEST = \([0-9]*\);/\1/p' "$(find src/main/java -name Format.java)")
  printf 'Implementation-Version: format-%s\nCommit: %s\n' "$format" "$commit" > "$work/manifest"
  # Equal contents give an equal jar.
  find target/classes -exec touch -d 2026-01-01T00:00:00Z {} +
  jar --create --file "$target/$commit.jar" --manifest "$work/manifest" -C target/classes .
)
ls -l "$target"
