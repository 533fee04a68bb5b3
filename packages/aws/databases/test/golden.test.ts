import test from 'ava'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { DATABASES } from '../src/index.ts'

goldenTests(test, DATABASES, new URL('golden/', import.meta.url))
