import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { CLOUDWATCH } from '../src/index.ts'

goldenTests(test, CLOUDWATCH, new URL('golden/', import.meta.url))
