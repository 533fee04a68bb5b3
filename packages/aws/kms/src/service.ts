import { type Service, service } from '@hsmlab/aws-front'
import { MODEL, type Operations } from '@hsmlab/aws-kit/kms-model'
import { aliasRows } from './aliases/alias-rows.ts'
import { grantRows } from './grants/grant-rows.ts'
import { importRows } from './keys/import-material.ts'
import { keyRows } from './keys/key-rows.ts'
import { multiRegionRows } from './keys/multi-region.ts'
import { rotationRows } from './keys/rotation.ts'
import { tagRows } from './keys/tags.ts'
import type { Kms } from './kms.ts'
import { storeRows, type StoreRowsEnv } from './stores/store-rows.ts'
import { kmsTrail } from './trail.ts'
import { UNSUPPORTED } from './unsupported.ts'
import { asymmetricRows } from './use/asymmetric.ts'
import { dataKeyRows } from './use/data-keys.ts'
import { SYMMETRIC } from './use/encrypt.ts'
import { encryptRows } from './use/encrypt-rows.ts'

/** The checks in which KMS differs from its published model, as the KMS tests of Floci record them. */
const CHECKED_MODEL = {
  ...MODEL,
  shapes: {
    ...MODEL.shapes,
    KeyIdType: { type: 'string', ...MODEL.shapes['KeyIdType'], pattern: String.raw`^\p{ASCII}+$` },
    SigningAlgorithmSpec: { type: 'string', ...MODEL.shapes['SigningAlgorithmSpec'], unlistedValue: SYMMETRIC },
  },
} as const

/** AWS KMS: a row for each of its operations. */
export const kmsService = (kms: Kms, env: StoreRowsEnv): Service =>
  service<Operations>(
    CHECKED_MODEL,
    {
      ...keyRows(kms),
      ...tagRows(kms),
      ...rotationRows(kms),
      ...importRows(kms),
      ...multiRegionRows(kms),
      ...aliasRows(kms),
      ...grantRows(kms),
      ...encryptRows(kms),
      ...dataKeyRows(kms),
      ...asymmetricRows(kms),
      ...storeRows(kms, env),
    },
    { runsDry: true, trail: kmsTrail(kms), unsupported: UNSUPPORTED },
  )
