import { configureGlobal } from 'fast-check'
import { SEED } from './seed.mjs'

/** ava loads this in each test process. Property tests need no seed of their own, and other tests import `@hsmlab/ports/seed`. */

process.env.HSMLAB_SEED = String(SEED)
configureGlobal({ seed: SEED })
