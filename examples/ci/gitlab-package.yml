# .gitlab-ci.yml
test:
  image: node:26
  script:
    - npm ci
    - export PATH="$PWD/node_modules/.bin:$PATH"
    - hsmlab up --detach
    - eval "$(hsmlab env)"
    - npm test
