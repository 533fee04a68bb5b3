# yaml-language-server: $schema=../../chaos/scenario.schema.json
# Describes a service for: hsmlab chaos run incidents --docker --scenario careful.yaml
name: careful
duration: 2s
setup:
  hsms: 3
program:
  service: careful
  ready: { url: 'http://127.0.0.1:$PORT/' }
load:
  - { name: orders, kind: http, url: 'http://127.0.0.1:$PORT/' }
