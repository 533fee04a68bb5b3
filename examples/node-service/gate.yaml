# The service, its deployment, and a request for each route that calls the HSMs. "npm run gate" tests each request on its own.
name: node-service
duration: 2s
setup:
  hsms: 3
  configure: configure-pkcs11 --cluster-id $HSMLAB_CLUSTER_ID
  reconfigure: true
program:
  command: [sh, test/serve.sh]
  ready: { url: 'http://127.0.0.1:$PORT/health' }
load:
  - name: tokens
    kind: http
    method: POST
    url: 'http://127.0.0.1:$PORT/tokens/ann'
    headers: &headers { authorization: Bearer only-for-tests }
  - { name: keys, kind: http, method: POST, url: 'http://127.0.0.1:$PORT/keys', headers: *headers }
  - { name: encrypt, kind: http, url: 'http://127.0.0.1:$PORT/records/1/encrypt', headers: *headers, body: card 1 }
  - name: decrypt
    kind: http
    url: 'http://127.0.0.1:$PORT/records/1/decrypt'
    headers: *headers
    body: eyJhbGciOiJBMjU2R0NNS1ciLCJlbmMiOiJBMjU2R0NNIiwicmVjb3JkIjoiMSIsIml2IjoidzgyY3gtUkUzUWdWQlA3bSIsInRhZyI6Ikx5N1hZRS1sVkxxQURWbUFicVpCM2cifQ.MU2vKteP1LyjLruVNOIIbMD88hAw3qLNSsHWeMV03Oc.ljhU5WIbckcOP9GG.Qd-nu0du.OWKNuNkWnwlLWfuz-PJOBQ
check: node test/check.ts
