import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { S3 } from '../src/index.ts'

goldenTests(test, S3, new URL('golden/', import.meta.url))
