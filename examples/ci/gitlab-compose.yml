# .gitlab-ci.yml
test:
  image: docker:28
  services:
    - docker:28-dind
  script:
    - docker compose run --rm suite
