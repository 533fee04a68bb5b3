fixtures: test/fixtures.yaml
