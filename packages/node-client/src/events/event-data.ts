// Generated from packages/lab/audit/src/events/lines by: npm run docs:appendix

/** The attributes of an HSM's key, with the names of `hsmlab replay`. */
// prettier-ignore
export type KeyAttributes = { label: string; id: string; owner: string; algorithm: string; class: string; 'shared-users': string[]; [name: string]: boolean | number | string | string[] }

/** A fault with its parameters. */
// prettier-ignore
type Fault =
  | { fault: 'alter'; percent: number; places: string[]; from?: string[]; oneWay?: boolean }
  | { fault: 'aws'; action: string; lose?: 'credentials'; stale?: string; reads?: number; hang?: boolean; nth?: number; times?: number; after?: boolean; error?: string; rate?: string; latency?: string; status?: number }
  | { fault: 'backup'; percent?: number; hsm?: string }
  | { fault: 'bandwidth'; kbit: number; places: string[]; from?: string[]; oneWay?: boolean }
  | { fault: 'call'; function: string; hang?: boolean; nth?: number; times?: number; after?: boolean; error?: string; latency?: string; lose?: 'handles' | 'login' | 'sessions'; rate?: string }
  | { fault: 'clock-freeze'; place: string }
  | { fault: 'clock-skew'; millis: number; place: string }
  | { fault: 'cut'; places: string[]; from?: string[]; oneWay?: boolean }
  | { fault: 'disk-error'; place: string }
  | { fault: 'disk-full'; place: string }
  | { fault: 'disk-slow'; millis: number; place: string }
  | { fault: 'duplicate'; percent: number; places: string[]; from?: string[]; oneWay?: boolean }
  | { fault: 'expire-credentials' }
  | { fault: 'feed-down' }
  | { fault: 'flap'; places: string[]; down?: number; up?: number; from?: string[]; oneWay?: boolean }
  | { fault: 'flip-bit'; hsm: string }
  | { fault: 'key-sync-delay'; millis?: number }
  | { fault: 'kill-az'; zone: string }
  | { fault: 'kill-hsm'; hsm: string }
  | { fault: 'kill-service'; service: string }
  | { fault: 'latency'; millis: number; places: string[]; jitter?: number; from?: string[]; oneWay?: boolean }
  | { fault: 'lose-feed' }
  | { fault: 'lose-handles' }
  | { fault: 'lose-login' }
  | { fault: 'lose-sessions' }
  | { fault: 'lose-storage'; hsm: string }
  | { fault: 'loss'; percent: number; places: string[]; from?: string[]; oneWay?: boolean }
  | { fault: 'mass-start'; percent?: number }
  | { fault: 'pause-az'; zone: string }
  | { fault: 'pause-hsm'; hsm: string }
  | { fault: 'pause-service'; service: string }
  | { fault: 'reorder'; percent: number; places: string[]; millis?: number; from?: string[]; oneWay?: boolean }
  | { fault: 'repeating-random'; hsm: string }
  | { fault: 'replace-hsm'; hsm: string }
  | { fault: 'restart-az'; zone: string }
  | { fault: 'restart-hsm'; hsm: string }
  | { fault: 'restart-service'; service: string }
  | { fault: 'roll-back'; hsm: string; records?: number }
  | { fault: 'self-test-failure'; hsm: string }
  | { fault: 'short-session'; millis?: number }
  | { fault: 'slow-activation' }
  | { fault: 'slow-hsm'; millis: number; place: string }
  | { fault: 'slow-join' }
  | { fault: 'tamper'; hsm: string }
  | { fault: 'throttle'; millis?: number }
  | { fault: 'torn-write'; hsm: string; bytes?: number }
  | { fault: 'wrong-certificate'; hsm: string }

/** The `data` of each event, by its kind of log and its type. */
// prettier-ignore
export interface EventData {
  hsm: {
    HsmProvisioned: { clusterId: string; eniIp: string; hsmType: string; mode: 'FIPS' | 'NON_FIPS'; serialNumber: string }
    HsmBooted: { bootCounter: number }
    HsmInitialized: Record<string, never>
    ClusterCertificateStored: Record<string, never>
    MembershipInstalled: { membershipVersion: number }
    BackupTaken: { backupId: string }
    BackupRestoreStarted: { backupId: string }
    UserRestored: { changeId?: string; username: string; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    BackupRestoreFinished: { backupId: string }
    HsmZeroized: Record<string, never>
    ChannelOpened: { session: number }
    OwnChannelOpened: { session: number }
    LoginSucceeded: { username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    LoginRefused: { role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user'; hsmReturn: number; session: number; username?: string }
    CommandRefused: { opcode: string; user?: { username: string }; keyHandle?: string; code: string; session: number }
    LoggedOut: { username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    ApplicationFinalized: { session: number; username: string; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    UserCreated: { changeId?: string; username: string; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user'; session: number }
    UserDeleted: { changeId?: string; username: string; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user'; session: number }
    PasswordChanged: { changeId?: string; username: string; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user'; session: number }
    HandlesReserved: { upTo: number }
    KeyGenerated: { keyReference: string; changeId: string; generation: number; stamp: string; attributes: KeyAttributes; session: number }
    KeyPairGenerated: { keyReference: string; publicKey: { changeId: string; generation: number; stamp: string; attributes: KeyAttributes; keyReference: string }; changeId: string; generation: number; stamp: string; attributes: KeyAttributes; session: number }
    SessionKeyGenerated: { keyReference: string; session: number }
    SessionKeyPairGenerated: { keyReference: string; publicKey: { keyReference: string }; session: number }
    KeyCreated: { keyReference: string; changeId: string; generation: number; stamp: string; attributes: KeyAttributes; origin: 'copy' | 'derive' | 'import' | 'unwrap'; session: number }
    SessionKeyCreated: { keyReference: string; origin: 'copy' | 'derive' | 'import' | 'unwrap'; session: number }
    KeyWrapped: { keyReference: string; session: number }
    SessionKeyDestroyed: { keyReference: string; session: number }
    KeyExtracted: { keyReference: string; session: number }
    KeyInserted: { keyReference: string; changes?: Array<{ attribute: string; old: boolean | null | number | string | string[]; new: boolean | null | number | string | string[] }>; changeId: string; generation: number; stamp: string; attributes: KeyAttributes; source: 'backup' | 'client' | 'peer'; session: number }
    KeyChanged: { keyReference: string; changes?: Array<{ attribute: string; old: boolean | null | number | string | string[]; new: boolean | null | number | string | string[] }>; changeId: string; generation: number; stamp: string; attributes: KeyAttributes; session: number }
    KeyDeleted: { keyReference: string; source: 'backup' | 'client' | 'peer'; changeId: string; generation: number; session: number }
    CertificateStored: { keyReference: string; source: 'backup' | 'client' | 'peer'; changeId: string; generation: number; session: number }
    CertificateDeleted: { keyReference: string; source: 'backup' | 'client' | 'peer'; changeId: string; generation: number; session: number }
    UserReplicated: { changeId?: string; user: { username: string; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }; session: number }
    QuorumTokenIssued: { service: 'cluster' | 'key-management' | 'key-usage' | 'quorum' | 'user'; username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    QuorumTokenApproved: { username: string; service: 'cluster' | 'key-management' | 'key-usage' | 'quorum' | 'user'; key?: string; approvers?: string[]; approvals: number; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    QuorumTokensDeleted: { username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    QuorumValueSet: { service: 'cluster' | 'quorum' | 'user'; value: number; username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    TokenTimeoutsSet: { username: string; timeouts: { generated: number; approved: number }; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    QuorumKeyRegistered: { username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    QuorumPolicyRestored: { policy: { values: { user: number; quorum: number; cluster: number }; timeouts: { generated: number; approved: number } } }
    TrustAnchorRegistered: { anchor: { reference: number }; username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    TrustAnchorDeregistered: { reference: number; username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    MtlsLevelSet: { level: 'cluster' | 'none'; username: string; session: number; role: 'PRECO' | 'admin' | 'appliance-user' | 'crypto-user' }
    MtlsPolicyRestored: { policy: { level: 'cluster' | 'none' } }
  }
  controller: {
    ClusterCreationStarted: { clusterId: string; source?: { backupId: string }; hsmType: string; mode: 'FIPS' | 'NON_FIPS'; vpcId: string; subnets: Array<{ subnetId: string; availabilityZone: string; networkPrefix: string; cidr?: string }>; backupRetentionDays: number; account: string; region: string; tags: Array<{ key: string; value: string }> }
    ClusterCreated: { clusterId: string }
    HsmCreationStarted: { hsmId: string; availabilityZone: string; eniIp: string; subnetId: string; eniId: string; clusterId: string }
    HsmProvisioned: { hsmId: string; serialNumber: string; clusterId: string }
    HsmRestored: { hsmId: string; backupId: string; clusterId: string }
    MembershipChanged: { version: number; clusterId: string; members: string[] }
    HsmCreated: { hsmId: string; clusterId: string }
    ClusterInitializationStarted: { clusterId: string }
    ClusterInitialized: { clusterId: string }
    ClusterInitializationFailed: { clusterId: string; reason: string }
    ClusterActivated: { clusterId: string; hsmId: string }
    BackupTaken: { backupId: string; hsmId: string; size: number; clusterId: string }
    HsmDeletionStarted: { hsmId: string; clusterId: string }
    HsmHandedOver: { hsmId: string; clusterId: string }
    HsmDeleted: { hsmId: string; clusterId: string }
    HsmDecommissioned: { hsmId: string; clusterId: string }
    HsmCreationFailed: { hsmId: string; reason: string; clusterId: string }
    HsmDegraded: { hsmId: string; reason: string; clusterId: string }
    HsmRecovered: { hsmId: string; clusterId: string }
    HsmReplacementStarted: { hsmId: string; replacementId: string; hsmType?: string; clusterId: string }
    HsmInterfaceAssigned: { hsmId: string; eniId: string; eniIp: string; clusterId: string }
    HsmRetirementScheduled: { hsmId: string; replacementId: string; clusterId: string }
    LastHostKept: { subnetId: string; lastHost: number; clusterId: string }
    ClusterDeletionStarted: { clusterId: string }
    ClusterDeleted: { clusterId: string }
    HsmTypeChangeStarted: { clusterId: string; hsmType: string }
    HsmTypeRollbackStarted: { clusterId: string; reason?: string }
    HsmTypeChanged: { clusterId: string }
    ClusterRestored: { clusterId: string }
    BackupDeletionStarted: { backupId: string; deletesAt: number; clusterId: string }
    BackupRecovered: { backupId: string; clusterId: string }
    BackupDeleted: { backupId: string; clusterId: string }
    BackupAttributesModified: { backupId: string; neverExpires: boolean; clusterId: string }
    BackupCopyStarted: { sourceBackup: string; backupId: string; destinationRegion: string; clusterId: string; tags: Array<{ key: string; value: string }> }
    BackupCopied: { backupId: string; clusterId: string }
    BackupRetentionModified: { clusterId: string; backupRetentionDays: number }
    ResourceTagged: { backupId?: string; clusterId: string; tags: Array<{ key: string; value: string }> }
    ResourceUntagged: { backupId?: string; clusterId: string; keys: string[] }
    ResourcePolicyPut: { backupId: string; policy: string; clusterId: string }
    ResourcePolicyPromoted: { backupId: string; clusterId: string }
    ResourcePolicyDeleted: { backupId: string; clusterId: string }
    TimeMoved: { aheadMicros: number }
    DefaultVpcKept: { vpcId: string; region: string; account: string }
    VpcCreated: { vpcId: string; cidr: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    VpcDeleted: { vpcId: string }
    SubnetCreated: { subnetId: string; vpcId: string; availabilityZone: string; cidr: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    SubnetDeleted: { subnetId: string }
    SecurityGroupCreated: { groupId: string; name: string; vpcId: string; description: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    SecurityGroupDeleted: { groupId: string }
    SecurityGroupRulesAuthorized: { groupId: string; rules: Array<{ ruleId: string; isEgress: boolean; protocol: string; peer: string; fromPort?: number; toPort?: number; description?: string }> }
    SecurityGroupRulesRevoked: { groupId: string; ruleIds: string[] }
    SecurityGroupRulesModified: { groupId: string; rules: Array<{ ruleId: string; isEgress: boolean; protocol: string; peer: string; fromPort?: number; toPort?: number; description?: string }> }
    VpcPeeringRequested: { peeringId: string; requester: { vpcId: string }; accepter: { vpcId: string }; isPossible: boolean; tags: Array<{ key: string; value: string }> }
    VpcPeeringAccepted: { peeringId: string }
    VpcPeeringDeleted: { peeringId: string }
    RouteCreated: { cidr: string; peeringId: string; routeTableId: string }
    RouteDeleted: { cidr: string; routeTableId: string }
    ResourceShareCreated: { name: string; principals: string[]; shareArn: string; resourceArns: string[]; account: string; region: string; tags: Array<{ key: string; value: string }> }
    ResourceShareAssociated: { shareArn: string; principals: string[]; resourceArns: string[] }
    ResourceShareDisassociated: { shareArn: string; principals: string[]; resourceArns: string[] }
    ResourceShareDeleted: { shareArn: string }
    NetworkSettingsChanged: { resourceId: string; settings: { [name: string]: boolean | string } }
    NetworkTagged: { resourceIds: string[]; tags: Array<{ key: string; value: string }> }
    NetworkUntagged: { resourceId: string; keys: string[] }
    RouteTableCreated: { routeTableId: string; vpcId: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    RouteTableDeleted: { routeTableId: string }
    RouteTableAssociated: { routeTableId: string; subnetId?: string; associationId: string }
    RouteTableDisassociated: { associationId: string }
    GatewayRouteCreated: { cidr: string; gatewayId: string; routeTableId: string }
    GatewayCreated: { gatewayId: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    GatewayAttached: { gatewayId: string; vpcId: string }
    GatewayDetached: { gatewayId: string; vpcId: string }
    GatewayDeleted: { gatewayId: string }
    NetworkAclCreated: { aclId: string; vpcId: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    NetworkAclDeleted: { aclId: string }
    NetworkAclEntrySet: { entry: { ruleNumber: number; isEgress: boolean; isAllowed: boolean; protocol: string; cidr: string; from?: number; to?: number }; aclId: string }
    NetworkAclEntryDeleted: { ruleNumber: number; aclId: string; isEgress: boolean }
    NetworkAclAssociated: { aclId: string; subnetId: string }
  }
  operator: {
    ObservationBegan: { isApart?: boolean }
    OperatorStarted: { fromMicros: number; toMicros: number; isApart?: boolean; isStartUnknown?: boolean }
    OperatorStopped: Record<string, never>
    OperatorStalled: { fromMicros: number; toMicros: number }
    ClockChanged: { fromMicros: number; toMicros: number }
    FaultInjected: { source: 'api' | 'bench' | 'command' | 'console' | 'docker' | 'kit' | 'scenario' | 'search'; fromMicros: number; id: string; fault: Fault; forMillis?: number; toMicros?: number }
    FaultEnded: { end: 'abandoned' | 'expired' | 'healed' | 'reset' | 'restarted' | 'stopped'; toMicros: number; id: string; fault: Fault; source?: 'api' | 'bench' | 'command' | 'console' | 'docker' | 'kit' | 'scenario' | 'search' }
    OutageBegan: { fromMicros: number; earliestMicros: number; components: string[]; summary: string; text: string; affected: Array<{ name: 'createHsmKeys' | 'createStoreKeys' | 'manageClusters' | 'useHsmKeys' | 'useStandardKeys' | 'useStoreKeys'; verdict: 'no' | 'partly' | 'unknown' | 'yes'; limit?: string }>; isStartUnknown?: boolean; sharedWith?: string[]; isIntermittent?: boolean }
    OutageChanged: { fromMicros: number; components: string[]; summary: string; text: string; affected: Array<{ name: 'createHsmKeys' | 'createStoreKeys' | 'manageClusters' | 'useHsmKeys' | 'useStandardKeys' | 'useStoreKeys'; verdict: 'no' | 'partly' | 'unknown' | 'yes'; limit?: string }>; sharedWith?: string[]; isIntermittent?: boolean }
    OutageEnded: { components: string[]; summary: string; fromMicros: number; toMicros: number; isStartUnknown?: boolean; isEndUnknown?: boolean; isUnobserved?: boolean }
    RecordLost: Record<string, never>
    RecordsLost: { why: string; fromMicros: number; toMicros: number; keptIn: string }
  }
  'key-uses': {
    CountingBegan: Record<string, never>
    RecordingBegan: Record<string, never>
    KeyUsed: { handle: string; operation: 'decrypt' | 'derive' | 'encrypt' | 'sign' | 'unwrap' | 'verify' | 'wrap'; user: string; program: string; refusal?: { code: string; reason: string }; count: number; clusterId: string; script?: string }
    KeyNotFound: { label?: string; id?: string; clusterId: string; user: string; program: string; script?: string; operation: 'decrypt' | 'derive' | 'encrypt' | 'find' | 'sign' | 'unwrap' | 'verify' | 'wrap'; count: number }
    RequestMade: { handle?: string; operation: string; subject?: string; wrappingHandle?: string; user: string; program: string; refusal?: { code: string; reason: string }; count: number; clusterId: string; script?: string }
    RecordLost: Record<string, never>
    UsesLost: { fromMicros: number; toMicros: number; why: string; keptIn: string }
    StoppedUncleanly: { fromMicros: number }
  }
  'cloudtrail-events': {
    AwsApiCall: { eventID: string; eventSource: string; eventName: string; awsRegion: string; caller: string; errorCode?: string }
    AwsServiceEvent: { eventID: string; eventSource: string; eventName: string; awsRegion: string; caller: string; errorCode?: string }
  }
  kms: {
    KeyCreated: { arn: string; spec: string; usage: 'ENCAPSULATE_DECAPSULATE' | 'ENCRYPT_DECRYPT' | 'GENERATE_VERIFY_MAC' | 'KEY_AGREEMENT' | 'SIGN_VERIFY'; origin: 'AWS_CLOUDHSM' | 'AWS_KMS' | 'EXTERNAL'; description: string; manager: 'AWS' | 'CUSTOMER'; policy: string; backing?: { storeId: string; clusterId: string; handle: string }; primaryRegion?: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    KeyEnabled: { arn: string }
    KeyDisabled: { arn: string }
    KeyDescribed: { arn: string; description: string }
    KeyPolicyPut: { arn: string; policy: string }
    KeyTagged: { arn: string; tags: Array<{ key: string; value: string }> }
    KeyUntagged: { arn: string; tagKeys: string[] }
    KeyDeletionScheduled: { arn: string; days: number }
    KeyDeletionCancelled: { arn: string }
    KeyDeleted: { arn: string }
    KeyRotationEnabled: { arn: string; days: number }
    KeyRotationDisabled: { arn: string }
    KeyRotated: { arn: string; rotation: 'AUTOMATIC' | 'ON_DEMAND'; material: { materialId: string } }
    KeyMaterialImported: { arn: string; material: { materialId: string; expiresAt?: number }; isPending: boolean }
    KeyMaterialsAwaited: { arn: string }
    KeyMaterialDeleted: { arn: string; materialId: string }
    KeyMaterialExpired: { arn: string; materialId: string }
    BackingKeyLost: { arn: string }
    PrimaryRegionUpdated: { arn: string; primaryRegion: string }
    KeysUsed: { uses: Array<{ arn: string; operation: string; usedAt: number }> }
    AliasPointed: { keyArn: string; name: string; account: string; region: string }
    AliasDeleted: { aliasArn: string }
    GrantCreated: { keyArn: string; grantee: string; operations: string[]; grantId: string; name?: string; issuer: string; retiring?: string }
    GrantRetired: { grantId: string; keyArn: string }
    GrantRevoked: { grantId: string; keyArn: string }
    KeyStoreCreated: { storeId: string; name: string; clusterId: string; account: string; region: string }
    KeyStoreRenamed: { storeId: string; name: string }
    KeyStoreMoved: { storeId: string; clusterId: string }
    KeyStorePasswordGiven: { storeId: string }
    KeyStoreSetUpBegun: { storeId: string }
    KeyStoreSetUpEnded: { storeId: string }
    KeyStoreConnecting: { storeId: string }
    KeyStoreAttached: { storeId: string; attachment: { groupId: string; interfaces: Array<{ eniId: string; subnetId: string; address: string }> } }
    KeyStorePasswordDrawn: { storeId: string }
    KeyStoreConnected: { storeId: string }
    KeyStoreFailed: { storeId: string; errorCode: 'CLUSTER_NOT_FOUND' | 'INSUFFICIENT_CLOUDHSM_HSMS' | 'INSUFFICIENT_FREE_ADDRESSES_IN_SUBNET' | 'INTERNAL_ERROR' | 'INVALID_CREDENTIALS' | 'NETWORK_ERRORS' | 'SUBNET_NOT_FOUND' | 'USER_LOCKED_OUT' | 'USER_LOGGED_IN' | 'USER_NOT_FOUND' }
    KeyStoreDisconnecting: { storeId: string }
    KeyStoreDisconnected: { storeId: string }
    KeyStoreDeleted: { storeId: string }
    TimeMoved: { aheadMicros: number }
    SessionsSpared: { byMicros: number }
    RoleSessionsExpired: Record<string, never>
  }
  s3: {
    BucketCreated: { bucket: string; region: string; owner: string; hasObjectLock?: boolean }
    BucketDeleted: { bucket: string }
    BucketSet: { setting: 'acl' | 'cors' | 'encryption' | 'lifecycle' | 'objectLock' | 'ownershipControls' | 'policy' | 'publicAccessBlock' | 'tags' | 'versioning'; bucket: string }
    ObjectStored: { bucket: string; key: string; size: number; seal?: { keyArn?: string; type: 'aws:kms' | 'aws:kms:dsse' | 'customer' }; versionId?: string; uploadId?: string; tags?: Array<{ key: string; value: string }> }
    DeleteMarkerPut: { bucket: string; key: string; versionId?: string }
    VersionDeleted: { versionId?: string; bucket: string; key: string }
    ObjectTagged: { bucket: string; key: string; tags: Array<{ key: string; value: string }>; versionId?: string }
    ObjectRetained: { bucket: string; key: string; retention?: { mode: 'COMPLIANCE' | 'GOVERNANCE'; until: number }; versionId?: string }
    ObjectHeld: { bucket: string; key: string; isHeld: boolean; versionId?: string }
    UploadStarted: { bucket: string; key: string; seal?: { keyArn?: string }; uploadId: string; tags?: Array<{ key: string; value: string }> }
    PartStored: { number: number; uploadId: string; size: number }
    UploadAborted: { uploadId: string }
  }
  ebs: {
    VolumeCreated: { volumeId: string; zone: string; snapshotId?: string; size: number; kind: string; seal?: { keyArn: string }; account: string; region: string; tags: Array<{ key: string; value: string }> }
    VolumeModified: { volumeId: string; size: number; kind: string }
    VolumeDeleted: { volumeId: string }
    VolumeAttached: { volumeId: string; instanceId: string; device: string }
    VolumeDetached: { volumeId: string; instanceId: string }
    HostKeyChanged: { instanceId: string; volumeId: string }
    BlocksWritten: { id: string }
    SnapshotStarted: { snapshotId: string; volumeId: string; seal?: { keyArn: string }; size: number; description: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    SnapshotCompleted: { snapshotId: string }
    SnapshotFailed: { snapshotId: string; message: string }
    SnapshotDeleted: { snapshotId: string }
    InstanceLaunched: { instanceId: string; zone: string; address: string; kind: string; imageId: string; subnetId: string; groups: Array<{ id: string; name: string }>; account: string; region: string; tags: Array<{ key: string; value: string }> }
    InstanceStarted: { instanceId: string }
    InstanceStopped: { instanceId: string; reason: { message: string } }
    InstanceTerminated: { instanceId: string; reason: { message: string } }
    InstanceSet: { instanceId: string }
    InstanceModified: { instanceId: string; kind?: string; groups?: Array<{ id: string; name: string }> }
    AttachmentModified: { volumeId: string; instanceId: string; endsWithInstance: boolean }
    KeyPairAdded: { keyPairId: string; name: string; kind: 'ed25519' | 'rsa'; account: string; region: string; tags: Array<{ key: string; value: string }> }
    KeyPairDeleted: { keyPairId: string }
    DefaultsSet: { region: string; isEncrypted: boolean; keyId?: string; account: string }
    Tagged: { ids: string[]; tags: Array<{ key: string; value: string }> }
    Untagged: { ids: string[]; tags: Array<{ key: string; value?: string }> }
  }
  cloudtrail: {
    HistoryLost: { fromMicros: number; toMicros: number; why: string; keptIn: string }
    LogRepaired: { log: string; why: string; isReset: boolean; lost: number; dropped: number; isLossUnknown?: boolean; isStateKept?: boolean; keptIn: string }
    HistoryClosed: { length: number }
    StoppedUncleanly: { fromMicros: number; toMicros: number }
    ClockWasWrong: { fromMicros: number; toMicros: number }
    TrailCreated: { arn: string; settings: { bucket: string; prefix: string; kmsKeyArn: string; isMultiRegion: boolean; includesGlobalEvents: boolean; isValidated: boolean }; account: string; region: string; tags: Array<{ key: string; value: string }> }
    TrailUpdated: { arn: string; settings: { bucket: string; prefix: string; kmsKeyArn: string; isMultiRegion: boolean; includesGlobalEvents: boolean; isValidated: boolean } }
    TrailLogGroupSet: { arn: string; groupArn: string; roleArn: string }
    TrailDeleted: { arn: string }
    TrailTagged: { arn: string; tags: Array<{ key: string; value: string }> }
    TrailUntagged: { arn: string; tagKeys: string[] }
    SelectorsPut: { arn: string; selectors: string }
    LoggingStarted: { arn: string }
    LoggingStopped: { arn: string }
    LogFilesDelivered: { arn: string; files: Array<{ region: string; file: { bucket: string; object: string; hash: string; oldestAt: number; newestAt: number } }> }
    DigestDelivered: { arn: string; digest: { object: string }; region: string }
    DeliveryFailed: { arn: string; what: 'digest' | 'log'; error: string }
    SigningKeyMade: { fingerprint: string; region: string }
  }
  databases: {
    InstanceCreationStarted: { arn: string; seal?: { keyArn: string }; class: string; version: string; masterUser: string; account: string; region: string; tags: Array<{ key: string; value: string }> }
    InstanceModified: { arn: string; identifier?: string; class?: string; version?: string; storageGib?: number; backupDays?: number }
    InstanceSettled: { arn: string; status: 'available' | 'failed' | 'key-away' | 'key-lost' | 'stopped'; why?: string }
    InstanceMigrationStarted: { arn: string; target: { seal?: { keyArn: string } } }
    InstanceMigrated: { arn: string }
    InstanceDeletionStarted: { arn: string; lastSnapshot?: string }
    InstanceDeleted: { arn: string }
    KeysRotated: { arn: string; seal: { keyArn: string } }
    SnapshotStarted: { arn: string; instance: string; seal?: { keyArn: string }; isAutomated?: boolean; account: string; region: string; tags: Array<{ key: string; value: string }> }
    SnapshotSettled: { arn: string; status: 'available' | 'failed' }
    SnapshotDeleted: { arn: string }
    SubnetGroupSet: { arn: string; vpcId: string; subnets: Array<{ subnetId: string; zone: string }>; tags: Array<{ key: string; value: string }> }
    SubnetGroupDeleted: { arn: string }
    TagsSet: { arn: string; tags: Array<{ key: string; value: string }> }
  }
  iam: {
    EntityCreated: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; boundary: string; account: string; path: string; document: string; description: string; tags: Array<{ key: string; value: string }> }
    EntityRenamed: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; newName: string; account: string; path: string }
    EntityDeleted: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
    TagsSet: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; tags: Array<{ key: string; value: string }>; account: string }
    RoleUpdated: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; maxSessionSeconds: number; account: string; description: string }
    TrustPolicySet: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string; document: string }
    BoundarySet: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; policy: string; account: string }
    InlinePolicyPut: { policyName: string; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string; document: string }
    InlinePolicyDeleted: { policyName: string; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
    PolicyAttached: { policy: string; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
    PolicyDetached: { policy: string; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
    PolicyVersionCreated: { number: number; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string; document: string }
    PolicyVersionDeleted: { number: number; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
    DefaultVersionSet: { number: number; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
    ProfileRoleSet: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; role: string; account: string }
    GroupJoined: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; group: string; account: string }
    GroupLeft: { kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; group: string; account: string }
    AccessKeyCreated: { accessKeyId: string; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
    AccessKeyUpdated: { accessKeyId: string; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; isActive: boolean; account: string }
    AccessKeyDeleted: { accessKeyId: string; kind: 'group' | 'instance-profile' | 'policy' | 'role' | 'user'; name: string; account: string }
  }
  'log-groups': {
    LogGroupCreated: { arn: string; settings: { retentionDays: number; keyArn: string; isProtected: boolean }; tags: Array<{ key: string; value: string }> }
    LogGroupChanged: { arn: string; settings: { retentionDays: number; keyArn: string; isProtected: boolean } }
    LogGroupTagged: { arn: string; tags: Array<{ key: string; value: string }> }
    LogGroupUntagged: { arn: string; tagKeys: string[] }
    MetricFilterPut: { settings: { filterName: string; filterPattern: string; metricTransformations: Array<{ metricName: string; metricNamespace: string; metricValue: string; defaultValue?: number; dimensions?: { [name: string]: string }; unit?: string }>; applyOnTransformedLogs?: boolean }; arn: string }
    MetricFilterDeleted: { name: string; arn: string }
    LogGroupDeleted: { arn: string }
  }
  cloudwatch: {
    AlarmPut: { arn: string; settings: { AlarmName: string; ActionsEnabled: boolean; OKActions: string[]; AlarmActions: string[]; InsufficientDataActions: string[]; EvaluationPeriods: number; Threshold: number; ComparisonOperator: 'GreaterThanOrEqualToThreshold' | 'GreaterThanThreshold' | 'LessThanOrEqualToThreshold' | 'LessThanThreshold'; AlarmDescription?: string; Namespace?: string; MetricName?: string; Dimensions?: Array<{ Name: string; Value: string }>; Statistic?: 'Average' | 'Maximum' | 'Minimum' | 'SampleCount' | 'Sum'; ExtendedStatistic?: string; Period?: number; Unit?: string; DatapointsToAlarm?: number; TreatMissingData?: 'breaching' | 'ignore' | 'missing' | 'notBreaching'; EvaluateLowSampleCountPercentile?: 'evaluate' | 'ignore'; Metrics?: Array<{ Id: string; MetricStat?: { Metric: { Namespace?: string; MetricName?: string; Dimensions?: Array<{ Name: string; Value: string }> }; Period: number; Stat: string; Unit?: string }; Expression?: string; Label?: string; ReturnData?: boolean; Period?: number; AccountId?: string }> }; account: string; region: string }
    AlarmDeleted: { arn: string }
    AlarmStateChanged: { arn: string; state: 'ALARM' | 'INSUFFICIENT_DATA' | 'OK'; reason: string }
    AlarmActionsSwitched: { arn: string; isEnabled: boolean }
    AlarmTagged: { arn: string; tags: Array<{ key: string; value: string }> }
    AlarmUntagged: { arn: string; tagKeys: string[] }
  }
}
