import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { LOG_GROUPS } from '../src/index.ts'

goldenTests(test, LOG_GROUPS, new URL('../../test/golden/', import.meta.url))
