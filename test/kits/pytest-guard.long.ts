import test from 'ava'
import {
  checkControl,
  checkMoments,
  checkRequestsAndPatches,
  guardedProject,
  MODES,
  NEW_PYTHON,
  OLD_PYTHON,
  SUITES,
} from './pytest-guard.ts'

const SERVICES = `import boto3, pytest
from botocore.exceptions import ClientError

def test_services():
    assert boto3.client("kms", endpoint_url="http://127.0.0.1:4566").describe_key(KeyId="alias/hsmlab")
    for call in [boto3.client("dynamodb").list_tables, boto3.client("sts").get_caller_identity]:
        with pytest.raises(ClientError, match="400"):
            call()
`

const KEPT_CLIENT = `import atexit, boto3, os
kms = boto3.client("kms")
atexit.register(os.system, "echo key of a child: $AWS_ACCESS_KEY_ID")

def test_alias():
    kms.create_alias(AliasName="alias/once", TargetKeyId=kms.create_key()["KeyMetadata"]["KeyId"])
`

const TWO_SESSIONS = `import pytest
print("statuses", [int(pytest.main(["--hsmlab"])) for _ in range(2)])
from test_kept import kms
kms.list_keys()
`

const OWN_SERVER = `import boto3, pytest

def test_own_server():
    with pytest.raises(Exception, match="400"):
        boto3.client("kms").list_keys()
`

const INTERRUPTED = `import pytest

@pytest.fixture(scope="session")
def outage(hsmlab):
    hsmlab.inject("throttle")

def test_exits(outage):
    pytest.exit("enough")
`

for (const [version, tools] of Object.entries({ 'old botocore': OLD_PYTHON, 'new botocore': NEW_PYTHON })) {
  for (const [name, mode] of Object.entries(MODES))
    test.serial(`${version}, ${name}: no call of init's template leaves pytest`, (t) => checkMoments(t, tools, mode))

  test.serial(`${version}: without --hsmlab, the stand-in receives each call`, (t) => checkControl(t, tools))

  test.serial(`${version}: only the services outside --services pass`, async (t) => {
    const project = await guardedProject(t, tools)
    if (project === undefined) return
    await project.write('test_services.py', SERVICES)
    const { status, text, received } = await project.pytest('--hsmlab', '-o', 'hsmlab_options=--services kms')
    t.deepEqual([status, received], [0, ['variable', 'variable']], text)
  })

  test.serial(`${version}: a client reaches the cluster of the next session, and is refused after it`, async (t) => {
    const project = await guardedProject(t, tools)
    if (project === undefined) return
    await project.write('test_kept.py', KEPT_CLIENT)
    const { text, received } = await project.python('-c', TWO_SESSIONS)
    for (const part of [/statuses \[0, 0]/, /HsmlabError: .*has stopped/, /key of a child: \w/]) t.regex(text, part)
    t.deepEqual(received, [])
  })
}

test.serial('new botocore: the guard tells requests apart', (t) => checkRequestsAndPatches(t, NEW_PYTHON))

test.serial('the plug-in works beside the real mocking libraries, and guards aiobotocore', async (t) => {
  const project = await guardedProject(t, NEW_PYTHON)
  if (project === undefined) return
  await project.copy(`${SUITES}/test_libraries.py`)
  const { status, text, received } = await project.pytest('--hsmlab')
  t.deepEqual([status, received], [0, []], text)
  t.notRegex(text, /HsmlabWarning/)
})

test.serial("a worker does not take a server that conftest.py names for the shell's endpoint", async (t) => {
  const project = await guardedProject(t, NEW_PYTHON)
  if (project === undefined) return
  await project.write('conftest.py', 'import os\nos.environ["AWS_ENDPOINT_URL_KMS"] = "http://127.0.0.1:5000"\n')
  await project.write('test_own.py', OWN_SERVER)
  const { status, text, received } = await project.pytest('--hsmlab', '-n1')
  t.deepEqual([status, received], [0, ['own']], text)
})

test.serial('neither a missed fault after an interruption nor an invalid setting crashes pytest', async (t) => {
  const project = await guardedProject(t, OLD_PYTHON)
  if (project === undefined) return
  await project.write('test_exits.py', INTERRUPTED)
  const interrupted = await project.pytest('--hsmlab', '-o', 'hsmlab_options=--require-hit')
  t.is(interrupted.status, 2, interrupted.text)
  t.regex(
    (await project.pytest('--hsmlab', '-o', 'hsmlab_options="open')).text,
    /^ERROR: hsmlab did not start.*quotation/,
  )
})
