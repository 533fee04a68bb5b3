# One description for: hsmlab chaos run incidents --scenario server.yaml, and hsmlab chaos explore --scenario server.yaml
name: signer
duration: 2s
setup:
  hsms: 3
  configure: configure-pkcs11 --cluster-id $HSMLAB_CLUSTER_ID
  reconfigure: true
program:
  command: [python3, server_careful.py]
  ready: { url: 'http://127.0.0.1:$PORT/' }
load:
  - { name: orders, kind: http, url: 'http://127.0.0.1:$PORT/' }
