import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { LOG_GROUPS } from '../../src/logs/definition.ts'

goldenTests(test, LOG_GROUPS, new URL('golden/', import.meta.url))
