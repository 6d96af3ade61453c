#!/bin/bash
# Docker's runtime on a machine that is itself a container, and so has neither keyrings nor cgroup controllers. The container stays in the
# cgroup of containerd, which is outside the unit that runs it, as its own would be.
words=()
for word; do
    words+=("$word")
    [ "$word" != create ] || words+=(--no-new-keyring)
done
exec crun --cgroup-manager=disabled "${words[@]}"
