import os
import time

import PyKCS11
import pytest


def first_slot(library):
    """On a busy machine, no HSM may answer in time. The library must then be initialized again."""
    deadline = time.monotonic() + 60
    while True:
        try:
            library.load(os.environ["HSMLAB_PKCS11_MODULE"])
            return library.getSlotList()[0]
        except (PyKCS11.PyKCS11Error, IndexError):
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)


@pytest.fixture
def session():
    library = PyKCS11.PyKCS11Lib()
    opened = library.openSession(first_slot(library), PyKCS11.CKF_RW_SESSION)
    opened.login("user1:password1")
    yield opened
    opened.closeSession()


def test_the_second_call_fails_and_the_third_works(hsmlab, session):
    hsmlab("POST", "faults", {"fault": "call", "function": "C_GenerateRandom", "error": "CKR_DEVICE_ERROR", "nth": 2})
    session.generateRandom(16)
    with pytest.raises(PyKCS11.PyKCS11Error, match="CKR_DEVICE_ERROR"):
        session.generateRandom(16)
    assert len(session.generateRandom(16)) == 16


@pytest.mark.parametrize("_run", ["first", "second"])
def test_the_key_of_another_test_is_gone(session, _run):
    label = [(PyKCS11.CKA_LABEL, "orders")]
    assert session.findObjects(label) == []
    session.generateKey([*label, (PyKCS11.CKA_TOKEN, True), (PyKCS11.CKA_VALUE_LEN, 32)])
    assert len(session.findObjects(label)) == 1
