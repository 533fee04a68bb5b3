. "$(dirname "$0")/common.sh"

export SSH_AUTH_SOCK="$OUT/agent" SSH_ASKPASS=./pin SSH_ASKPASS_REQUIRE=force

setup() { new_key one 01 && printf '#!/bin/sh\necho $PIN\n' >pin && chmod +x pin && ssh-keygen -D "$M" >one.pub; }
job() { exec ssh-agent -D -P "$(readlink -f "$M")" -a "$SSH_AUTH_SOCK"; }
# The first request adds the module's keys to the agent. Every request signs.
request() { { ssh-add -l || ssh-add -s "$M"; } && ssh-add -T one.pub; }

"$@"
