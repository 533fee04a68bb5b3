# Describes your program for "hsmlab chaos explore" and "hsmlab chaos run incidents".
# For a server, see node_modules/hsmlab/docs/testing/ci.md#search-for-bugs.
name: program
duration: 1s
load:
  - { name: program, kind: command, command: [./your-app] }
# setup: { command: ./create-keys.sh } # Runs once, and creates the keys that your program needs.
# check: ./verify.sh # Verifies the result after each run.
