import test from 'ava'
import { nobleVectorTests } from './noble-vectors.ts'

nobleVectorTests(test, { oneIn: 1, from: 0 })
