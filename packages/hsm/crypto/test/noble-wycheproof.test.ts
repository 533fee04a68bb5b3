import test from 'ava'
import { nobleVectorTests } from './noble-vectors.ts'
import { drawnShare } from './wycheproof-files.ts'

nobleVectorTests(test, drawnShare())
