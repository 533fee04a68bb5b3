name: own-program
description: A command gets the variables of its scenario, and a fault takes the short name of a service.
duration: 1s
steadyState: { within: 2m }
convergence: 2m
setup:
  hsms: 2
  keys: [{ name: k0, type: aes }]
  users: [{ name: bob, role: crypto-user }]
timeline:
  - { at: 0s, fault: latency, places: 'audit, proxy', millis: 1 }
  - at: 100ms
    do: run
    command: test -n "$HSMLAB_KEY_K0" -a -n "$HSMLAB_CLUSTER_ID" -a -n "$HSMLAB_HSM_IP" -a -n "$AWS_ENDPOINT_URL"
  - { at: 200ms, do: run, command: [sh, -c, exit 1], expect: failure }
  - { at: 300ms, heal: all }
assertions:
  - user: { user: bob, is: everywhere }
  - hsms: { active: 2 }
