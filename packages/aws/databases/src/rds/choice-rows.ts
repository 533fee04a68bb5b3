import * as E from 'fp-ts/lib/Either.js'
import type { Rds, Rows } from './rows.ts'

const ENGINE = 'postgres'
/** Any instance class is accepted, because all instances run on the local machine. These classes appear in AWS's examples. */
const CLASSES = ['db.t3.micro', 'db.t3.medium', 'db.t4g.micro', 'db.t4g.medium', 'db.m6g.large', 'db.r6g.large']
const STORAGE_TYPES = ['gp2', 'gp3']
const STORAGE_GIB = { MinStorageSize: 20, MaxStorageSize: 65_536 }

/** Operations that list the engine versions and options for new instances. */
export const choiceRows = ({
  databases,
}: Rds): Rows<'DescribeDBEngineVersions' | 'DescribeOrderableDBInstanceOptions'> => {
  const versions = async (engine: string | undefined, wanted: string | undefined): Promise<ReadonlyArray<string>> => {
    if (engine !== undefined && engine !== ENGINE) return []
    const found = await databases.versions()
    return found.filter((version) => wanted === undefined || `${version}.`.startsWith(`${wanted}.`))
  }
  return {
    DescribeDBEngineVersions: {
      run: async ({ Engine, EngineVersion, DBParameterGroupFamily: family, DefaultOnly: isOne = false }) => {
        const found = (await versions(Engine, EngineVersion)).map((version) => {
          const [major = ''] = version.split('.')
          return {
            Engine: ENGINE,
            MajorEngineVersion: major,
            EngineVersion: version,
            DBParameterGroupFamily: `${ENGINE}${major}`,
            DBEngineDescription: 'PostgreSQL',
            DBEngineVersionDescription: `PostgreSQL ${version}`,
            ValidUpgradeTarget: [],
            Status: 'available',
          }
        })
        const ofFamily = found.filter((each) => (family ?? each.DBParameterGroupFamily) === each.DBParameterGroupFamily)
        return E.right({ DBEngineVersions: isOne ? ofFamily.slice(0, 1) : ofFamily })
      },
    },
    DescribeOrderableDBInstanceOptions: {
      run: async ({ Engine, EngineVersion, DBInstanceClass: size }, { caller }) => {
        const { region } = caller.accountRegion
        const options = (await versions(Engine, EngineVersion)).flatMap((version) =>
          (size === undefined ? CLASSES : [size]).flatMap((DBInstanceClass) =>
            STORAGE_TYPES.map((StorageType) => ({
              Engine: ENGINE,
              EngineVersion: version,
              DBInstanceClass,
              LicenseModel: 'postgresql-license',
              AvailabilityZones: ['a', 'b', 'c'].map((zone) => ({ Name: `${region}${zone}` })),
              MultiAZCapable: false,
              ReadReplicaCapable: false,
              Vpc: true,
              SupportsStorageEncryption: true,
              StorageType,
              ...STORAGE_GIB,
            })),
          ),
        )
        return E.right({ OrderableDBInstanceOptions: options })
      },
    },
  }
}
