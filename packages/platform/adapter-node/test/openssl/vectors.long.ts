import test from 'ava'
import { opensslVectorTests } from './openssl-vectors.ts'

opensslVectorTests(test, { oneIn: 1, from: 0 })
