# hsmlab's services, for `include` in another project. The optional services are left out, because projects use their names too.
include:
  - path: [../docker-compose.yml, without-optional.yml]
