import { DEFAULT_HOME_REGION, homeZonesOf } from '@hsmlab/domain/cluster'
import type { Exercise } from '../progress.ts'
import { fromHsm1ToHsm2m } from './from-hsm1-to-hsm2m.ts'
import { keyOnOneHsm } from './key-on-one-hsm.ts'
import { keyStoreDisconnected } from './key-store-disconnected.ts'
import { loseAZone } from './lose-a-zone.ts'
import { makeACluster } from './make-a-cluster.ts'
import { objectWithoutKey } from './object-without-key.ts'
import { quorum } from './quorum.ts'
import { readTheAudit } from './read-the-audit.ts'
import { restoreABackup } from './restore-a-backup.ts'
import { signAFile } from './sign-a-file.ts'

/** The exercises for a home Region, in their recommended order. The first two are short, and need no second instance. */
export const exercisesIn = (region = DEFAULT_HOME_REGION): ReadonlyArray<Exercise> => {
  const zones = homeZonesOf(region)
  return [
    signAFile,
    loseAZone(zones),
    keyOnOneHsm(zones),
    makeACluster(zones),
    quorum,
    restoreABackup(zones),
    keyStoreDisconnected,
    objectWithoutKey,
    readTheAudit,
    fromHsm1ToHsm2m(zones),
  ]
}

/** The exercises for the default Region. Their names are the same in every Region. */
export const EXERCISES = exercisesIn()
