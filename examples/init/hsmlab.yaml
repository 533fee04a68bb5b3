# Each setting is an option of "hsmlab up --help".
project: true # This file also applies in subfolders, and to test suites.
region: us-east-1
strict: true # Adds AWS's delays and rate limits to the default rules.
require-hit: true # A test fails if its fault hits no call.
