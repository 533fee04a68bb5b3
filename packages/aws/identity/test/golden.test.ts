import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { IAM } from '../src/index.ts'

goldenTests(test, IAM, new URL('golden/', import.meta.url))
