import test from 'ava'
import { firstTestCase } from './init-cases.ts'

for (const runner of ['node:test', 'vitest', 'jest', 'pytest']) test(...firstTestCase(runner, 'KMS'))
test(...firstTestCase('maven', 'SunPKCS11'))
