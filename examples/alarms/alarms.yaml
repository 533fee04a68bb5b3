# yaml-language-server: $schema=../../chaos/scenario.schema.json
name: alarms
description: |
  Each recommended alarm fires for its own cause and clears afterwards, and the others stay quiet.
  A step waits until the alarms have had their time with the step before it.
duration: 20s

timeline:
  - at: 0s
    do: run
    command: cd lab && terraform init -input=false && terraform apply -auto-approve -var cluster_id=$HSMLAB_CLUSTER_ID
    timeout: 10m

  # An HSM is down while a user is created. Users are not repaired, so the HSM returns without that user.
  - { at: 1s, name: outage, fault: kill-hsm, hsm: hsm-3 }
  - { at: 1s, do: create-user, user: dave, expect: anything }
  - { at: 2s, name: its-return, heal: outage }
  - { at: 3s, name: user-repair, do: delete-user, user: dave, expect: anything }

  # A healthy HSM does not receive a new key.
  - { at: 4s, name: partition, fault: cut, places: hsm-3, from: [hsm-1, hsm-2, client-proxy] }
  - { at: 4s, do: create-key, key: t1 }
  - { at: 5s, heal: partition }

  # Three keys exceed the thresholds here: first mixed keys, then token keys, then session keys.
  - { at: 6s, do: create-key, key: t2 }
  - { at: 6s, name: mixed-keys, do: create-key, key: s1, session: true }
  - { at: 7s, name: fewer-mixed-keys, do: delete-key, key: s1 }

  - { at: 8s, name: token-keys, do: create-key, key: t3 }
  - { at: 9s, do: delete-key, key: t1 }
  - { at: 9s, do: delete-key, key: t2 }
  - { at: 9s, name: fewer-token-keys, do: delete-key, key: t3 }

  - { at: 10s, do: create-key, key: s2, session: true }
  - { at: 10s, do: create-key, key: s3, session: true }
  - { at: 10s, name: session-keys, do: create-key, key: s4, session: true }
  - { at: 11s, name: fewer-session-keys, do: delete-key, key: s4 }

  - { at: 12s, do: create-user, user: alice }
  - { at: 12s, do: create-user, user: bob }
  - { at: 12s, do: create-user, user: carol }
  - { at: 12s, do: create-user, user: erin }
  - { at: 12s, name: users, do: create-user, user: frank }
  - { at: 13s, name: fewer-users, do: delete-user, user: frank }

  # The program that created the keys has the fifth connection. In strict mode, AWS's monitoring has two more.
  - { at: 14s, name: logins, do: log-in, user: alice }
  - { at: 14s, do: log-in, user: bob }
  - { at: 14s, do: log-in, user: carol }
  - { at: 14s, do: log-in, user: erin }
  - { at: 15s, do: log-out, user: alice }
  - { at: 15s, do: log-out, user: bob }
  - { at: 15s, do: log-out, user: carol }
  - { at: 15s, name: logouts, do: log-out, user: erin }

  - { at: 16s, name: wrong-passwords, do: lock-out, user: bob }

assertions:
  - alarmFires: { name: cloudhsm-hsm-unhealthy, after: outage, within: 2m, clearsWithin: 7m }
  - alarmFires: { name: cloudhsm-users-differ, after: its-return, within: 6m, healedBy: user-repair, clearsWithin: 7m }
  - alarmFires: { name: cloudhsm-keys-differ, after: partition, within: 6m, clearsWithin: 7m }
  - alarmFires: { name: cloudhsm-all-keys, after: mixed-keys, within: 2m, healedBy: fewer-mixed-keys, clearsWithin: 7m }
  - alarmFires:
      { name: cloudhsm-token-keys, after: token-keys, within: 2m, healedBy: fewer-token-keys, clearsWithin: 7m }
  - alarmFires: { name: cloudhsm-all-keys, after: token-keys, within: 2m, healedBy: fewer-token-keys, clearsWithin: 7m }
  - alarmFires:
      { name: cloudhsm-session-keys, after: session-keys, within: 2m, healedBy: fewer-session-keys, clearsWithin: 7m }
  - alarmFires:
      { name: cloudhsm-all-keys, after: session-keys, within: 2m, healedBy: fewer-session-keys, clearsWithin: 7m }
  - alarmFires: { name: cloudhsm-users, after: users, within: 2m, healedBy: fewer-users, clearsWithin: 7m }
  - alarmFires: { name: cloudhsm-sessions, after: logins, within: 2m, healedBy: logouts, clearsWithin: 7m }
  - alarmFires: { name: cloudhsm-failed-logins, after: wrong-passwords, within: 2m, clearsWithin: 20m }
  - alarmQuiet: {}
