import test from 'ava'
import { hasTools } from '../support/tools.ts'
import { buildDeclarations, exportFacts } from './offered/export-facts.ts'
import { assertOffered, KINDS } from './offered/facts.ts'
import { javaFacts } from './offered/java-facts.ts'
import { observedFacts } from './offered/observed-facts.ts'

test.serial('the exit codes, JSON, CSV, metrics and printed variables match the snapshot', async (t) => {
  // `hsmlab env` names the module only if it exists.
  if (hasTools(t, 'libhsmlab_pkcs11.so')) assertOffered(t, KINDS.observed, await observedFacts(t))
})

test.serial('the Java classes and algorithms match the snapshot', async (t) => {
  if (hasTools(t, 'cloudhsm-jce.jar')) assertOffered(t, KINDS.java, await javaFacts(t))
})

test.serial('the exports match the snapshot', async (t) => {
  await buildDeclarations()
  assertOffered(t, KINDS.exported, await exportFacts())
})
