"""Runs an example signer with a late start, and with a pause before each PKCS#11 call."""

import runpy
import sys
import time

sys.path.insert(0, ".")
import cryptoki

call = cryptoki.call


def slow_call(*arguments, **options):
    time.sleep(0.1)
    call(*arguments, **options)


cryptoki.call = slow_call
time.sleep(1)
sys.argv.pop(0)
runpy.run_path(sys.argv[0])
