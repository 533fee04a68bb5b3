import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { EBS } from '../src/index.ts'

goldenTests(test, EBS, new URL('golden/', import.meta.url))
