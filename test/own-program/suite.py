"""Programs for the tests of the profile and of refused calls. The argument names the program."""

import json
import os
import subprocess
import sys

import PyKCS11 as p

P256 = bytes.fromhex("06082a8648ce3d030107")
CBC = p.Mechanism(p.CKM_AES_CBC_PAD, bytes(16))
AES = [(p.CKA_CLASS, p.CKO_SECRET_KEY), (p.CKA_KEY_TYPE, p.CKK_AES)]
LENGTH, VALUE = [(p.CKA_VALUE_LEN, 32)], [(p.CKA_VALUE, bytes(32))]

library = p.PyKCS11Lib()
library.load(os.environ.get("MODULE", os.environ["HSMLAB_PKCS11_MODULE"]))


def hsmlab(*arguments):
    subprocess.run(["hsmlab", *arguments], check=True, stdout=subprocess.DEVNULL)


def log_in():
    session = library.openSession(library.getSlotList()[0], p.CKF_RW_SESSION)
    session.login("user1:password1")
    return session


def refused(call, *arguments):
    try:
        call(*arguments)
    except p.PyKCS11Error:
        return
    raise AssertionError("The call succeeded.")


def pair(session, public, private):
    return session.generateKeyPair([(p.CKA_EC_PARAMS, P256), *public], private, p.MechanismECGENERATEKEYPAIR)


def create_keys(session, usage):
    """The first imported key is exported, so it needs no usage attribute."""
    wrapper = session.generateKey([*LENGTH, (p.CKA_WRAP, True), (p.CKA_UNWRAP, True)])
    wrapping = p.Mechanism(0x8000216F)
    imported = session.createObject([*AES, *VALUE, *usage])
    session.unwrapKey(wrapper, session.wrapKey(wrapper, imported, wrapping), [*AES, *usage], wrapping)
    session.createObject([*AES, *VALUE, *usage])
    pair(session, [], usage)


def usable():
    session = log_in()
    create_keys(session, [(p.CKA_SIGN, True)])
    pair(session, [], [(p.CKA_DERIVE, True)])
    pair(session, [], [(p.CKA_SIGN, False)])
    session.sign(session.generateKey(LENGTH), b"data", p.Mechanism(p.CKM_AES_CMAC))
    readable = session.createObject([*AES, *VALUE, (p.CKA_SENSITIVE, False)])
    assert session.getAttributeValue(readable, [p.CKA_VALUE])[0] is not None


def unusable():
    session = log_in()
    create_keys(session, [])
    refused(session.encrypt, session.generateKey(LENGTH), b"data", CBC)


def changes():
    session = log_in()
    key = session.generateKey([*LENGTH, (p.CKA_ENCRYPT, True), (p.CKA_TOKEN, True)])
    session.setAttributeValue(key, [(p.CKA_LABEL, "renamed")])


def ml_dsa():
    parameter_set = [(0x80485301, (1).to_bytes(8, sys.byteorder))]
    log_in().generateKeyPair(parameter_set, [(p.CKA_SIGN, True)], p.Mechanism(0x8000001C))


def cloudhsm(operation, **members):
    command = ["curl", "-s", "--fail", "--noproxy", "*", "--aws-sigv4", "aws:amz:us-east-1:cloudhsm", "-u", "test:test"]
    headers = ["-H", f"X-Amz-Target: BaldrApiService.{operation}", "-H", "Content-Type: application/x-amz-json-1.1"]
    return json.loads(subprocess.check_output([*command, *headers, "-d", json.dumps(members), os.environ["AWS_ENDPOINT_URL"]]))


def clusters():
    """Creates a cluster of the retired type, and adds HSMs to the ready-made cluster until it has seven."""
    [cluster] = cloudhsm("DescribeClusters")["Clusters"]
    zone, subnet = next(iter(cluster["SubnetMapping"].items()))
    cloudhsm("CreateCluster", HsmType="hsm1.medium", SubnetIds=[subnet])
    for _ in range(7 - len(cluster["Hsms"])):
        cloudhsm("CreateHsm", ClusterId=cluster["ClusterId"], AvailabilityZone=zone)


def own_iv():
    session = log_in()
    key = session.generateKey([*LENGTH, (p.CKA_ENCRYPT, True)])
    session.encrypt(key, b"data", p.AES_GCM_Mechanism(os.urandom(12), b"", 128))


def resets():
    """Three tests that each log in, leave their session open, and are refused with a key of their own."""
    hsmlab("checkpoint")
    for index in range(3):
        session = log_in()
        key = session.generateKey([*LENGTH, (p.CKA_DECRYPT, True), (p.CKA_LABEL, f"test {index}")])
        refused(session.encrypt, key, b"secret plaintext", CBC)
        hsmlab("reset", "--to-checkpoint")
    sys.exit(3)


def workers():
    """Two workers at once, each with an instance of its own."""
    lenders = [subprocess.Popen(["hsmlab", "temporary"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) for _ in range(2)]
    for variables in [json.loads(lender.stdout.readline()) for lender in lenders]:
        subprocess.run([sys.executable, __file__, "resets"], env={**os.environ, **variables})
    for lender in lenders:
        lender.communicate()
    sys.exit(3)


globals()[sys.argv[1]]()
