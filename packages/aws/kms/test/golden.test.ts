import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { KMS } from '../src/index.ts'

goldenTests(test, KMS, new URL('golden/', import.meta.url))
