#!/bin/sh
# Calls hsmlab with each client, and writes the answers to the file `answers`. Later runs of a search or a scenario do nothing.
[ -e answers ] && exit
here=$(dirname "$0")
export AWS_MAX_ATTEMPTS=1
{
  "$PROBE_PYTHON" "$here/probe.py"
  "$PROBE_NODE" --no-warnings "$here/probe.mjs"
} >answers 2>errors
