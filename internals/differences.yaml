# Compares hsmlab with AWS, by subject. `npm run docs:appendix` generates two pages of docs/appendix from this file.
# The first of them explains the signs and marks. Texts are Markdown, with links from the repository's root.
# `tests` names files in test/ or chaos/, or else begins with the name of their package.

Clusters:
  - aws: Request signatures are verified, and IAM policies decide on access.
    source: API Reference
    sign: ≠
    hsmlab: "[Any credentials are accepted](docs/aws/endpoint.md#credentials) without `--iam`. The Region is taken from the signature's scope. Uncaught: credentials."
    tests: [region/test/front]
  - aws: State transitions take minutes. One user measured 313 s for CreateHsm and about 120 s for DeleteHsm.
    source: Getting started; RadiumGu/pix-proxy-samples
    sign: ≠
    hsmlab: "They take milliseconds. Use `--time-scale real` for AWS's durations. Uncaught: waits."
    tests: [controller/test/lifecycle, controller/test/real-time]
  - aws: ModifyCluster migrates hsm1.medium to hsm2m.medium. The cluster must be ACTIVE, have at most 27 HSMs, and have had a client in the past 7 days, or none for 14 days. After a backup, the HSMs are migrated one at a time, and keep their ENI and address. CreateHsm and DeleteHsm are refused during the migration.
    source: Migrating from hsm1.medium to hsm2m.medium
    sign: ≈
    hsmlab: "The same. A client counts if it has used an HSM since that HSM started, or has activated the cluster in the past 7 days. All of hsmlab's clients meet the version requirement. An unmet condition refuses the call, whereas AWS may accept it and roll back. Deprecated mechanisms and error rates are not checked, and no cluster is migrated automatically. Uncaught: extensions."
    tests: [domain/test/cluster/type-change, test/aws-api/hsm-type]
  - aws: A cluster with many users takes longer to migrate. Users of clusters from before December 20, 2025 log in slowly until they reset their passwords.
    source: Known issues for AWS CloudHSM cluster modification; Known issues for hsm2m.medium
    sign: ≈
    hsmlab: 'A migration does not derive passwords again, and a password reset does not change the speed of logins. Uncaught: waits.'
  - aws: An account may have 4 clusters and 6 HSMs per Region, and both quotas are adjustable. A cluster has at most 28 HSMs.
    source: AWS CloudHSM quotas
    sign: ≠
    hsmlab: 'The limits are the same. `hsmlab up --hsm-quota N` changes the HSM quota, but the cluster quota is fixed, and Service Quotas is not simulated. For more clusters, use another account or Region. Uncaught: extensions.'
    tests: [domain/test/cluster]
  - aws: ClusterCsr and four certificates are returned until the cluster is initialized. The HSM's certificate chains lead to AWS and to the manufacturer.
    source: Verify the identity and authenticity of your cluster's HSM
    sign: ≈
    hsmlab: 'The chains have the same structure, with roots that are generated for each instance (`<data>/hardware`). The names of the roots mark them as simulated. Uncaught: values.'
    tests: [test/aws-api/aws-cli, adapter-node/test/x509/hardware-issuer]
  - aws: HSMs listen on TCP port 2223 at their ENI addresses.
    source: Review the security group
    sign: ≠
    hsmlab: 'The addresses are [only simulated](docs/connect/settings.md#name-an-hsm-as-on-aws). Uncaught: network.'
    tests: [cloudhsm-cli/test/configure]
  - aws: A failed HSM is replaced.
    source: Cluster management best practices
    sign: ≈
    hsmlab: 'Broken and zeroised HSMs are replaced. An HSM that is merely unreachable is replaced only after `replaceAfter`: never by default, and after some minutes with `--time-scale real`. Uncaught: load.'
    tests: [controller/test/faults]
  - aws: AWS also replaces HSMs for maintenance. The cluster has one more HSM meanwhile.
    source: Cluster management best practices; observed by users
    sign: ≈
    hsmlab: '[`hsmlab chaos replace-hsm`](docs/chaos/cluster-failures.md) does that. The HSM quota does not apply to it. Uncaught: load.'
    tests: [controller/test/incidents, test/faults/cluster-incidents]
  - aws: On hsm2m.medium, operations such as generating random numbers can fail while a backup is taken.
    source: Known issues for hsm2m.medium
    sign: ≠
    hsmlab: 'Calls fail only during `hsmlab chaos backup`, on either HSM type. Uncaught: load.'
    tests: [test/faults/cluster-incidents]
  - aws: A resource policy lets other accounts create clusters from a backup, which they name by its full ARN. `Shared` lists only backups that are shared through AWS RAM.
    source: Working with shared backups
    sign: ≈
    hsmlab: 'The same with `--iam`. Without it, a policy that names a user or role grants access to that whole account. Policies with conditions are refused. Uncaught: credentials.'
    tests: [domain/test/cluster/backups, test/aws-api/backups]
  - aws: Each HSM computes 1,000 RSA-2048, 1,500 P-256 or 40 ML-DSA-44 signatures a second (calculated from AWS's figures for two HSMs). Six HSMs give less than three times as much.
    source: AWS CloudHSM performance information
    sign: ≠
    hsmlab: "HSMs are as fast as your machine. `hsmlab up --capacity hsm2m.medium` limits each HSM to AWS's rates. The rates grow with the number of HSMs, all ML-DSA keys have the same one, and hsm1.medium has none. Uncaught: load."
    tests: [hsm-node/test/capacity, test/clusters/capacity]
  - aws: Each HSM allows ten certificate reads and one certificate write a second.
    source: 'Certificate storage with the PKCS #11 library'
    sign: ≈
    hsmlab: 'The same with `--capacity`. Certificate requests have their own queue. Uncaught: load.'
    tests: [hsm-node/test/capacity]
  - aws: All records of a stream have the same `Reboot counter`, and every sample has a session handle.
    source: Interpreting AWS CloudHSM audit logs
    sign: ≠
    hsmlab: 'The counter is 0 during initialization, and grows with each start of the simulated HSM. Initialization, backups and restores have the session handle 0x0. Uncaught: values.'
    tests: [domain/test/hsm/golden]
  - aws: The stream of an additional HSM begins with a login. The first HSM's startup may include logins too.
    source: Interpreting AWS CloudHSM audit logs
    sign: ≠
    hsmlab: "It begins with CN_RESTORE_BEGIN and CN_RESTORE_END. The service itself never logs in, and CN_ENCRYPT_SESSION_V2 precedes each program's login. Uncaught: values."
    tests: [domain/test/hsm/golden]
  - aws: A logout is typically recorded on one HSM. A failed login shows the user name as it was typed.
    source: Interpreting AWS CloudHSM audit logs
    sign: ≠
    hsmlab: 'Every HSM records CN_LOGOUT or CN_APP_FINALIZE. User names are in lower case. Uncaught: values.'
    tests: [domain/test/hsm/golden]
  - aws: '`Response` shows the success or the error of a command.'
    source: Interpreting AWS CloudHSM audit logs
    sign: ≈
    hsmlab: "Refused commands on users, keys and quorum tokens are recorded as `255:HSM Error: CKR_…` (AWS's codes: unknown, except for logins). There is no record if the client refuses the command itself, or for an unknown key, throttling or replication. Uncaught: values."
    tests: [domain/test/hsm/golden, hsm-node/test/client/audit-refusals]
  - aws: The opcodes include CN_CLOSE_SESSION, END_MARKER_OPCODE at the end of a log, and CN_FIPS_RAND on hsm1.medium.
    source: AWS CloudHSM audit log reference
    sign: ≠
    hsmlab: 'These three and the log type GENERIC_LOG are never written. CN_APP_FINALIZE appears only if a user was logged in. An erased HSM logs CN_ZEROIZE, which AWS does not list. Uncaught: values.'
    tests: [domain/test/hsm/golden]
  - aws: Some records have further fields, such as the name, type and id of the target user.
    source: the log parser of aws-samples/siem-on-amazon-opensearch-service
    sign: ≠
    hsmlab: "Records have only the fields of the guide's samples. In a user management record, `User Name` is the target user. Uncaught: values."
    tests: [domain/test/audit]
  - aws: Log groups have a retention period, a KMS key and tags.
    source: Amazon CloudWatch Logs API Reference
    sign: ≈
    hsmlab: 'They are [stored and returned](docs/aws/cloudwatch.md#log-groups), and the key is checked. Events never expire. PutLogEvents is not supported. Uncaught: waits.'
    tests: [test/ebs/client-instance]
  - aws: A DUALSTACK cluster needs IPv6 ranges in its VPC and subnets. Each HSM then has an `EniIpV6`, which the configure tools accept.
    source: Create a cluster; Connect the client SDK to the AWS CloudHSM cluster
    sign: ≠
    hsmlab: "hsmlab's VPCs have only IPv4, so no range is needed. The address is in `fd00::/8`, and the configure tools replace it with the HSM's IPv4 address. Uncaught: network."
    tests: [test/aws-api/dual-stack, test/aws-api/strict-clusters]
  - aws: A client needs the address of one live HSM to start, and learns the others from the cluster.
    source: Connect the client SDK to the AWS CloudHSM cluster
    sign: =
    hsmlab: 'A program with [stale addresses](docs/connect/settings.md#when-a-program-cannot-start) does not start, and running programs go on. Rule: `stale-address`.'
    tests: [domain/test/admission, test/admission/admission]
  - aws: A cluster takes 900 client connections. With Client SDK 5, each process is one.
    source: AWS CloudHSM quotas
    sign: =
    hsmlab: 'The 901st program fails with CKR_GENERAL_ERROR (AWS: unknown). Each client proxy counts its own programs, and KMS is not counted. Rule: `connection-quota`.'
    tests: [domain/test/admission, test/admission/admission]
  - aws: Operations in flight fail when an HSM is lost
    source: Cluster management best practices
    sign: =
    hsmlab: '[They fail](docs/differences/rules.md#a-lost-hsm). With the rules off, another HSM answers single-part operations on token keys, unless `--default-retry-mode` is `off`. Rule: `failover`, `repeated-request`.'
    tests: [client/test/failover, test/faults/chaos, test/nats/nats, test/faults/strict, client/test/strict]
  - aws: A client needs the issuing certificate, and verifies the cluster against it.
    source: Connect the client SDK to the AWS CloudHSM cluster; Activate the cluster
    sign: ≈
    hsmlab: '[A configured client does not start](docs/connect/settings.md#when-a-program-cannot-start) without it. The configure tools copy the CA of a scenario or a temporary instance, because it is new in each run. Rule: `cluster-ca`.'
    tests: [client-proxy/test/client-proxy, test/admission/simulated-address]
  - aws: After `cluster activate`, the cluster stays INITIALIZED for about 80 s, and CreateHsm is refused.
    source: RadiumGu/pix-proxy-samples
    sign: ≠
    hsmlab: 'The cluster is ACTIVE at once. With `--strict`, that takes 5 s. `--time-scale real` and `hsmlab chaos slow-activation` make it longer. Lenient: `early-hsm`.'
    tests: [controller/test/incidents, test/faults/cluster-incidents]
  - aws: The backup for a new HSM is taken in the first minute after CreateHsm. Users who are created later do not reach that HSM.
    source: RadiumGu/pix-proxy-samples
    sign: ≠
    hsmlab: 'The HSM joins within milliseconds of its backup. With `--strict`, it joins 5 s after your CreateHsm, and misses changes to users meanwhile. `--time-scale real` and `hsmlab chaos slow-join` make that longer. Lenient: `change-during-join`.'
    tests: [controller/test/incidents, test/faults/cluster-incidents]
  - aws: CreateLogGroup fails for a cluster's log group once that group has events.
    source: Amazon CloudWatch Logs API Reference
    sign: ≠
    hsmlab: "The first such call succeeds, because hsmlab's HSMs start logging within seconds. With `--strict`, it returns ResourceAlreadyExistsException. Lenient: `cluster-log-group`."
    tests: [test/ebs/client-instance]
  - aws: Delivery takes seconds to minutes; `ingestionTime` is later than `timestamp`
    source: Amazon CloudWatch Logs API Reference
    sign: ≠
    hsmlab: 'Records appear at once, and both fields have the time of the event. With `--strict`, GetLogEvents and FilterLogEvents return a record after 5 s. Lenient: `recent-log-event`.'
    tests: [test/aws-api/cloudwatch-logs, region/test/logs/operations]
  - aws: Most procedures also have steps for the AWS Management Console.
    source: Create a cluster in AWS CloudHSM
    sign: ≠
    hsmlab: That console is not simulated, and hsmlab's own web console has other pages. Follow the steps for the AWS CLI or the API. Stricter.
  - aws: AWS Private CA can issue the cluster's certificates.
    source: Initialize the cluster
    sign: ≠
    hsmlab: hsmlab has no such service. Use the page's steps for OpenSSL. Stricter.
  - aws: Client SDK 3, with its daemon, `configure`, `key_mgmt_util` and `cloudhsm_mgmt_util`; the support tools, such as `pkcs11_info` and `jce_info`
    source: Lost connection to the AWS CloudHSM cluster; Known issues for all HSM instances
    sign: ≠
    hsmlab: hsmlab has only the clients of Client SDK 5, so the procedures and known issues of the others do not apply. Stricter.
  - aws: AWS RAM creates a share for a resource policy. After PromoteResourceShareCreatedFromPolicy, it is a STANDARD share, and `Shared` lists the backup.
    source: Working with shared backups
    sign: ≈
    hsmlab: "The same. The promoted share still follows the policy: AWS RAM can remove it, but cannot change its principals. Its name is hsmlab's own. Stricter."
    tests: [test/aws-api/shared-backups]
  - aws: AWS RAM writes the resource policy of a backup that it shares. A share may name an organization or an organizational unit.
    source: Working with shared backups
    sign: ≠
    hsmlab: The share grants access without a policy, so GetResourcePolicy returns none, and DeleteResourcePolicy fails. Use DisassociateResourceShare. The ARN of an organization or unit stands only for the account in that ARN. Stricter.
  - aws: Anyone who can connect to an HSM can zeroize it, without a login.
    source: Review the security group for your cluster
    sign: ≠
    hsmlab: No client can do that, only `hsmlab chaos tamper`. Stricter.
  - aws: FilterLogEvents with `startFromHead=false` returns the newest events first
    source: Amazon CloudWatch Logs API Reference
    sign: ≠
    hsmlab: Refused. Stricter.
    tests: [test/aws-api/request-members]
  - aws: Filter patterns for JSON and space-delimited fields, and regular expressions; retention, subscriptions and queries
    source: Filter pattern syntax; API Reference
    sign: ≠
    hsmlab: Refused. Stricter.
    tests: [region/test/logs]
  - aws: An additional stream, named after the cluster, logs certificate storage operations in JSON.
    source: Certificate storage audit logs
    sign: ≠
    hsmlab: There is no such stream, and the streams of the HSMs omit these operations. `hsmlab replay` shows them. Stricter.
  - aws: CreateCluster does not create an HSM. hsm2m.medium needs a `Mode`. A cluster has one subnet per Availability Zone, all in one VPC.
    topic: 'Clusters and HSMs: the API'
    source: CreateCluster
    sign: =
    hsmlab: The same.
    tests: [aws-cloudhsm/test/operations, test/aws-api/aws-cli]
  - aws: The samples of `create-cluster` and `modify-cluster` have `ClusterMode`, and a number as the retention `Value`. The API model has `Mode` and a string.
    topic: 'Clusters and HSMs: the API'
    source: Create a cluster in AWS CloudHSM; API Reference
    sign: '?'
    hsmlab: hsmlab follows the model, as the AWS CLI and the SDKs do.
    tests: [test/aws-api/conformance]
  - aws: "A second CreateHsm before activation is refused: `Cluster '…' already contains an HSM but has not yet been fully activated`"
    topic: 'Clusters and HSMs: the API'
    source: error seen by users of the API
    sign: =
    hsmlab: The same message and error type.
    tests: [test/aws-api/aws-cli]
  - aws: A cluster goes through UNINITIALIZED → INITIALIZE_IN_PROGRESS → INITIALIZED → ACTIVE. The last step is a password change on the HSM.
    topic: 'Clusters and HSMs: the API'
    source: Create an HSM; Initialize the cluster; Activate the cluster
    sign: =
    hsmlab: The same.
    tests: [controller/test/lifecycle]
  - aws: The meaning of UPDATE_IN_PROGRESS and DEGRADED
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: A cluster is UPDATE_IN_PROGRESS while HSMs are added or removed, and DEGRADED while an HSM does not respond. With `showsTransitions` false, it stays ACTIVE.
    tests: [domain/test/cluster]
  - aws: 'An HSM whose creation fails is DEGRADED, and does not recover: `HSM creation failed. Please delete this HSM and try again.`'
    topic: 'Clusters and HSMs: the API'
    source: output seen by users of the API
    sign: =
    hsmlab: '[The same](docs/chaos/cluster-failures.md#make-createhsm-fail), followed by the cause.'
    tests: [controller/test/failed-creation]
  - aws: The exact text of most API error messages
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: hsmlab uses its own wording, with AWS's exception types.
    tests: [aws-cloudhsm/test/refusal]
  - aws: Invalid values, wrong states and unmet preconditions return CloudHsmInvalidRequestException.
    topic: 'Clusters and HSMs: the API'
    source: API Reference
    sign: =
    hsmlab: Invalid JSON and wrong JSON types return SerializationException, as in other JSON 1.1 services.
    tests: [aws-cloudhsm/test/validation, region/test/front]
  - aws: New clusters of type hsm1.medium cannot be created.
    topic: 'Clusters and HSMs: the API'
    source: Deprecation notifications
    sign: =
    hsmlab: The request fails with CloudHsmInvalidRequestException. `hsmlab up --allow-hsm1` allows such clusters, as AWS did before April 2025.
    tests: [domain/test/cluster, aws-cloudhsm/test/operations]
  - aws: hsm1.medium supports only FIPS mode and IPv4, and holds 3,300 keys and 250 users. It has no certificate storage, mTLS, quorum service `cluster` or Ed25519. The attributes id and extractable cannot be changed, nor can derive on RSA keys.
    topic: 'Clusters and HSMs: the API'
    source: HSM types in AWS CloudHSM; AWS CloudHSM quotas; Show quorum values using CloudHSM CLI; Supported attributes for CloudHSM CLI
    sign: =
    hsmlab: The same.
    tests: [domain/test/hsm/type-rules, test/aws-api/hsm-type, test/cloudhsm-cli/procedures.long]
  - aws: Whether hsm1.medium has ML-DSA, and the error codes for features that it lacks
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: It has no ML-DSA, and returns CKR_MECHANISM_INVALID. Attribute changes return CKR_ATTRIBUTE_READ_ONLY, and certificates CKR_ATTRIBUTE_VALUE_INVALID.
    tests: [domain/test/hsm/type-rules]
  - aws: In limited-write mode, token keys, their attributes, users, quorum and mTLS cannot be changed. Session keys, reads and cryptographic operations still work.
    topic: 'Clusters and HSMs: the API'
    source: Migrating from hsm1.medium to hsm2m.medium
    sign: =
    hsmlab: The same, also after a restart.
    tests: [hsm-node/test/limited-write, test/aws-api/hsm-type]
  - aws: The error that a program gets in limited-write mode
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: CKR_FUNCTION_FAILED. The message of `cloudhsm-cli` names the mode.
    tests: [domain/test/hsm/limited-write]
  - aws: A failed migration is rolled back. The customer can also roll back with ModifyCluster within 24 hours of the start, and then loses all later changes.
    topic: 'Clusters and HSMs: the API'
    source: Migrating from hsm1.medium to hsm2m.medium
    sign: =
    hsmlab: HSMs that are restored from the old backup do not receive keys from the HSMs that they replace.
    tests: [controller/test/type-change, test/aws-api/hsm-type]
  - aws: After a rollback, lost keys are replicated from a temporary cluster with one HSM. The steps do not mention the key availability check.
    topic: 'Clusters and HSMs: the API'
    source: Migrating from hsm1.medium to hsm2m.medium
    sign: '?'
    hsmlab: The check refuses `key list` and `key replicate` in that cluster. Create a second HSM, or run `configure-cli --disable-key-availability-check`. The client also needs `configure-cli add-cluster`, and `create-hsm` needs a zone.
    tests: [test/cloudhsm-cli/procedures.long]
  - aws: When a migration counts as failed
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: It fails if one HSM takes more than five minutes, or two hours with `--time-scale real` (`typeChangeMillisMax`).
    tests: [controller/test/type-change]
  - aws: Cluster.HsmType during a migration or rollback, and HsmId afterwards. The samples of `modify-cluster` already show the requested type, but list no HSMs.
    topic: 'Clusters and HSMs: the API'
    source: Migrating from hsm1.medium to hsm2m.medium
    sign: '?'
    hsmlab: The cluster reports the old type until all HSMs have the new one. Each HSM reports its own type. HSMs get new ids, as after any replacement.
    tests: [domain/test/cluster/type-change]
  - aws: How long a deleted cluster is listed
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: One hour (`deletedShownMillis`).
    tests: [controller/test/lifecycle]
  - aws: How soon an unresponsive HSM is detected
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: After three seconds (`silenceMillis`). The cluster is then DEGRADED.
    tests: [controller/test/faults]
  - aws: InitializeCluster takes the signed CSR, and a self-signed root or an ordered chain of up to four certificates. Only certain keys and digests are supported.
    topic: 'Clusters and HSMs: the API'
    source: Initialize the cluster
    sign: =
    hsmlab: "hsmlab also checks the certificate's key against the CSR, and the validity periods (AWS: unknown). A rejected certificate leaves the cluster unchanged."
    tests: [adapter-node/test/x509/certificate-verifier, test/aws-api/aws-cli]
  - aws: The signed certificate and a single trust anchor may each have 8,192 bytes, and a chain 16,384.
    topic: 'Clusters and HSMs: the API'
    source: Initialize the cluster
    sign: =
    hsmlab: 'The same. hsmlab counts the bytes of the PEM text (AWS: unknown).'
    tests: [adapter-node/test/x509/certificate-verifier]
  - aws: The key type of the CSR
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: RSA 2048.
    tests: [test/aws-api/aws-cli]
  - aws: A new HSM gets users, keys and policies from a backup of an existing one
    topic: 'Clusters and HSMs: the API'
    source: AWS CloudHSM cluster synchronization; Security of cluster backups
    sign: ≈
    hsmlab: The same. The backup is encrypted under an ephemeral key, which is wrapped (SP 800-38F) under a key derived by SP 800-108. AWS encrypts the stored backup again with its own KMS key, which no caller can see; hsmlab does not. The new HSM synchronizes with every peer before it serves requests. Neutral.
    tests: [hsm-node/test/backup, controller/test/lifecycle]
  - aws: A client must update its configuration after HSMs are added or deleted, or its changes may miss HSMs. Other pages say that the client learns of new HSMs.
    topic: 'Clusters and HSMs: the API'
    source: List HSMs with CloudHSM CLI; Adding an HSM to an AWS CloudHSM cluster
    sign: '?'
    hsmlab: Every client learns of all HSMs, so changes reach them without a new configuration.
  - aws: How often and with which error connections fail to initialize when many clients start at once
    topic: 'Clusters and HSMs: the API'
    source: Known issues for hsm2m.medium instances
    sign: '?'
    hsmlab: Only during `hsmlab chaos mass-start`, with CKR_GENERAL_ERROR.
    tests: [test/admission/admission]
  - aws: The address of an HSM that AWS has created as a replacement
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: It has a new HsmId, a new ENI and the subnet's next address. If the subnet is full, the replacement of a broken HSM keeps the old address.
    tests: [domain/test/cluster/replacement, test/aws-api/replacement]
  - aws: DeleteHsm and CreateHsm give a new address, unless `IpAddress` asks for the old one.
    topic: 'Clusters and HSMs: the API'
    source: RadiumGu/pix-proxy-samples; Known issues for all HSM instances
    sign: =
    hsmlab: Addresses are assigned in ascending order, and are reused only after the end of the subnet is reached.
    tests: [domain/test/cluster/replacement]
  - aws: A replaced HSM that becomes reachable again
    topic: 'Clusters and HSMs: the API'
    source: –
    sign: '?'
    hsmlab: It learns that it is no longer a member, and serves no clients. The other HSMs replicate its keys and deletion records (tombstones). Then its own key is destroyed.
    tests: [controller/test/faults, hsm-node/test/peer-sync]
  - aws: A backup is taken when a cluster is activated, when an HSM is added or removed, and at least every 24 hours.
    topic: Backups
    source: Cluster backups in AWS CloudHSM
    sign: =
    hsmlab: Adding the first HSM to a cloned cluster also triggers a backup.
    tests: [controller/test/backups, test/aws-api/backups]
  - aws: Which calls fail during a backup, how many, and with which error
    topic: Backups
    source: –
    sign: '?'
    hsmlab: '[A share of the cryptographic calls](docs/chaos/cluster-failures.md), with CKR_FUNCTION_FAILED.'
    tests: [test/faults/cluster-incidents]
  - aws: The retention period is 7 to 379 days (default 90), and also applies to existing backups. The newest backup, those marked `NeverExpires` and copies do not expire, nor does the last hsm1.medium backup of a migrated cluster.
    topic: Backups
    source: Configure AWS CloudHSM backup retention policy
    sign: =
    hsmlab: The same.
    tests: [domain/test/cluster/backups, test/aws-api/backups, domain/test/cluster/type-change]
  - aws: A deleted or expired backup is PENDING_DELETION for seven days. RestoreBackup can restore it during that time.
    topic: Backups
    source: Delete AWS CloudHSM cluster backups; Restore AWS CloudHSM backups
    sign: =
    hsmlab: After seven days its data is removed from the disk.
    tests: [controller/test/backups]
  - aws: How long a deleted backup is listed as DELETED
    topic: Backups
    source: –
    sign: '?'
    hsmlab: One hour (`deletedShownMillis`).
    tests: [controller/test/backups]
  - aws: DeleteBackup of a cluster's last backup
    topic: Backups
    source: –
    sign: '?'
    hsmlab: It is allowed. If the cluster has no HSMs, none can be added until the backup is restored.
    tests: [domain/test/cluster/backups]
  - aws: A cluster that is created from a backup has no HSMs. It has the backup's users, keys, policies and cluster certificate.
    topic: Backups
    source: Creating AWS CloudHSM clusters from backups
    sign: =
    hsmlab: It does not depend on the backup afterwards.
    tests: [test/aws-api/backups]
  - aws: The state of such a cluster before it has an HSM
    topic: Backups
    source: –
    sign: '?'
    hsmlab: ACTIVE.
    tests: [test/aws-api/backups]
  - aws: Handles of new keys in clusters that come from the same backup
    topic: Backups
    source: –
    sign: '?'
    hsmlab: They never collide, because each HSM uses its own range of handles.
    tests: [domain/test/cluster/backups]
  - aws: A backup can be restored to a cluster of the same type and mode. An hsm1.medium backup can also be restored to hsm2m.medium in FIPS mode.
    topic: Backups
    source: AWS CloudHSM cluster modes; HSM types
    sign: =
    hsmlab: Other combinations return CloudHsmInvalidRequestException.
    tests: [domain/test/cluster/backups]
  - aws: The effect of a damaged backup
    topic: Backups
    source: –
    sign: '?'
    hsmlab: CreateCluster and CreateHsm fail with a CloudHsmServiceException that names the backup, and change nothing. A copy of the backup ends in the state DELETED.
    tests: [controller/test/backups]
  - aws: A copy from CopyBackupToRegion is independent of its source, can be found with the filter `sourceBackupIds`, and belongs to no cluster.
    topic: Backups
    source: Copying backups across AWS Regions; DescribeBackups
    sign: =
    hsmlab: The same, for any destination Region in the same partition.
    tests: [test/aws-api/backups]
  - aws: A copy that fails ends in the state DELETED. The guide names a deleted source as a possible cause.
    topic: Backups
    source: Copying AWS CloudHSM cluster backups across AWS Regions
    sign: '?'
    hsmlab: If the source is deleted or PENDING_DELETION, the call fails with CloudHsmInvalidRequestException, and no copy appears.
  - aws: A cluster or backup has at most 50 tags. New values replace old ones, removing an unknown key has no effect, and the prefix `aws:` is reserved.
    topic: Backups
    source: TagResource, UntagResource
    sign: =
    hsmlab: Invalid keys and characters return CloudHsmTagException, and too many tags return CloudHsmResourceLimitExceededException.
    tests: [aws-cloudhsm/test/backups]
  - aws: Whether backups inherit their cluster's tags
    topic: Backups
    source: –
    sign: '?'
    hsmlab: No. Copies inherit the tags of their source, as AWS documents.
    tests: [domain/test/cluster/backups]
  - aws: The rates that AWS does not publish, and the length of an HSM's queue
    topic: Availability
    source: –
    sign: '?'
    hsmlab: 'With `--capacity`, an HSM handles per second: 750 P-256 or 10,000 RSA-2048 verifications; 5,000 AES, HMAC or random operations; 500 new AES keys or P-256 pairs; 5 RSA-2048 pairs; 100 logins; 2,000 look-ups, replications or deletions. The cost of larger RSA keys and curves grows with the cube of their size. The queue holds 16 requests, and further ones get code 187.'
    tests: [hsm-node/test/capacity]
  - aws: 'When the retries are used up, a throttled program gets `This operation is already in progress. Internal error code: 0x000000BB`'
    topic: Availability
    source: HSM throttling
    sign: ≈
    hsmlab: The client's message begins with it. PKCS#11 calls return CKR_FUNCTION_FAILED. Java throws `InternalException`, with the text that the page gives for it. Neutral.
    tests: [client/test/throttling, test/clusters/capacity]
  - aws: "The client's log shows `Received error response code from Server. Response Code: 187` for a call that failed through throttling."
    topic: Availability
    source: HSM throttling
    sign: ≈
    hsmlab: "The program's log has both of AWS's texts in one line, without their module names. An attempt whose retry succeeds appears only in `hsmlab.log` of the data folder (AWS: unknown). Neutral."
    tests: [client-proxy/test/client-proxy]
  - aws: What happens when no HSM responds
    topic: Availability
    source: –
    sign: '?'
    hsmlab: A call waits for up to ten seconds, and then returns CKR_DEVICE_ERROR.
    tests: [client/test/bad-network, test/nats/nats]
  - aws: What happens when the responding HSMs lack a key, and another HSM does not respond
    topic: Availability
    source: –
    sign: '?'
    hsmlab: The unresponsive HSM may hold the key, so the client tries it for up to ten seconds, and then returns CKR_DEVICE_ERROR. CKR_KEY_HANDLE_INVALID is returned only if every HSM lacks the key.
    tests: [client/test/key-look-up]
  - aws: An HSM that fails its self-test gives no output
    topic: Availability
    source: FIPS 140-2 §4.9
    sign: ≈
    hsmlab: An HSM runs a known-answer test at each start, and compares each random value with the previous one. If a test fails, the HSM stops, and tries again later. Neutral.
    tests: [test/faults/faults.long, hsm-node/test/self-test]
  - aws: Traffic between client and HSM is encrypted. The HSM proves that it belongs to the customer's cluster.
    topic: Trust
    source: AWS CloudHSM client end-to-end encryption
    sign: ≈
    hsmlab: The channel uses the Noise protocol instead of TLS, with a key that is signed by the cluster's key. Inside one process, it has the handshake but no cipher. An attacker who forges messages can only deny service. Neutral.
    tests: [test/nats/hostile-bus.long, client/test/trust]
  - aws: mTLS allows two trust anchors, and is managed with `cluster mtls …`. The user `admin` can enforce it over a connection that already uses mTLS, which disconnects clients without a certificate. The settings are included in backups, but are not synchronized between HSMs.
    topic: Trust
    source: Set up mutual TLS between client and AWS CloudHSM; Cluster backups in AWS CloudHSM; AWS CloudHSM cluster synchronization
    sign: =
    hsmlab: The client signs its handshake with the certificate's key.
    tests: [domain/test/hsm/mtls, adapter-node/test/x509/client-chain, test/cloudhsm-cli/mtls.int]
  - aws: Deregistering a trust anchor drops the connections whose certificates it signed.
    topic: Trust
    source: Deregister a trust anchor with CloudHSM CLI
    sign: =
    hsmlab: 'Under enforcement, their calls then return CKR_DEVICE_ERROR (AWS: unknown). Otherwise the programs connect again, and lose only their session keys.'
    tests: [test/admission/admission]
  - aws: What happens when a client certificate expires
    topic: Trust
    source: –
    sign: '?'
    hsmlab: Under enforcement, new programs cannot start. A running program keeps its connections, but cannot open new ones. `hsmlab clock forward` does not expire a certificate.
    tests: [test/admission/admission]
  - aws: Whether the last trust anchor can be removed while mTLS is enforced
    topic: Trust
    source: –
    sign: '?'
    hsmlab: No, because no client could connect afterwards.
    tests: [domain/test/hsm/mtls]
  - aws: Whether passwords and keys exist in plaintext only inside the HSMs
    topic: Trust
    source: –
    sign: '?'
    hsmlab: "Yes: files, messages and responses do not contain them in plaintext. The file `device.key` represents an HSM's protected memory."
    tests: [test/secrets/secrets]
  - aws: How a deleted HSM loses its keys
    topic: Trust
    source: –
    sign: '?'
    hsmlab: Both stored copies of its sealing key are overwritten.
    tests: [test/secrets/secrets]
  - aws: Each HSM has its own log, which records only management commands. Records have a `Sequence No`, from 0x0 without gaps.
    topic: Audit
    source: Interpreting AWS CloudHSM audit logs
    sign: =
    hsmlab: The same format. AWS's samples have a space, a tab or nothing before a field's colon; hsmlab writes a space.
    tests: [domain/test/audit, domain/test/hsm/golden]
  - aws: The opcode for a deleted token key. The reference gives CN_TOMBSTONE_OBJECT, and an older example CN_DESTROY_OBJECT for a key pair.
    topic: Audit
    source: AWS CloudHSM audit log reference; Interpreting AWS CloudHSM audit logs
    sign: '?'
    hsmlab: CN_TOMBSTONE_OBJECT. CN_DESTROY_OBJECT is written only for session keys.
    tests: [domain/test/hsm/golden]
  - aws: Opcode numbers that AWS does not publish
    topic: Audit
    source: AWS CloudHSM audit log reference
    sign: '?'
    hsmlab: hsmlab uses numbers from 0x8000 upwards.
    tests: [domain/test/audit]
  - aws: GetLogEvents excludes `endTime`, and FilterLogEvents includes it. Terms with `?` are ignored when they are combined with other terms.
    topic: Audit
    source: Amazon CloudWatch Logs API Reference; Filter pattern syntax
    sign: =
    hsmlab: The same.
    tests: [region/test/logs]
  - aws: Whether a term in a filter pattern matches part of a word
    topic: Audit
    source: –
    sign: '?'
    hsmlab: 'Yes: `LOGIN` finds `CN_LOGIN`.'
    tests: [aws-cloudwatch/test/logs/filter-pattern]
Accounts, permissions and networks:
  - aws: Identity-based policies support wildcards, NotAction, NotResource, conditions and variables. Deny takes precedence over Allow.
    source: 'IAM User Guide: Policy evaluation logic'
    sign: ≈
    hsmlab: 'The same, including groups and permissions boundaries. There are no service control policies. A policy with an unknown element or global condition key is refused, and the error gives its location. Uncaught: account.'
    tests: [policy/test, aws-front/test/iam, test/policies/iam-api]
  - aws: Condition keys
    source: 'Service Authorization Reference: AWS KMS, Amazon S3'
    sign: ≈
    hsmlab: 'Most are supported. hsmlab logs a warning for the others: see [IAM](docs/aws/iam.md#conditions). Uncaught: credentials.'
    tests: [test/policies/condition-keys]
  - aws: CloudHSM creates a service-linked role, for which the caller needs a permission.
    source: Service-linked roles for AWS CloudHSM
    sign: ≈
    hsmlab: 'With `--iam`, the first cluster of an account needs `iam:CreateServiceLinkedRole`. The role exists only if you create it, even after the first cluster, and has no default description. Audit logs do not need it. Uncaught: account.'
    tests: [aws-cloudhsm/test/permissions, test/aws-api/permissions]
  - aws: Roles, users, groups, policies and instance profiles; DeleteConflict, NoSuchEntity and quotas
    source: IAM API Reference
    sign: ≈
    hsmlab: 'The same. Changes take effect immediately. Quotas cannot be raised, and the last use of a role or access key is not recorded. Uncaught: waits.'
    tests: [test/policies/iam-api, test/terraform/terraform-iam]
  - aws: A principal in a trust policy must exist, and is bound to its unique id
    source: 'AWS JSON policy elements: Principal'
    sign: ≈
    hsmlab: 'With `--iam`, users and roles in the same account must exist. Any service under `amazonaws.com` is accepted. A recreated user or role with the same ARN is still trusted. An account id is not rewritten to an ARN. Uncaught: credentials.'
    tests: [aws-identity/test/permissions]
  - aws: Passing a role needs `iam:PassRole`, and the role must trust the service
    source: IAM User Guide
    sign: ≈
    hsmlab: '[The permission](docs/aws/permissions.md#passing-a-role) is checked. The role need not exist or trust the service. Uncaught: credentials.'
    tests: [test/policies/resources]
  - aws: Tagging a resource at its creation needs the permission to tag.
    source: Service Authorization Reference; CreateLogGroup
    sign: ≈
    hsmlab: 'The same for tags in the request. Tags that RDS copies from another resource need no permission. Uncaught: credentials.'
    tests: [test/policies/resources]
  - aws: An account belongs to one partition
    source: IAM User Guide
    sign: ≈
    hsmlab: 'The Region in the signature selects the partition. [A Deny applies in all partitions](docs/aws/iam.md#conditions). Uncaught: account.'
    tests: [aws-identity/test/permissions]
  - aws: Internet gateways, NAT gateways, Elastic IP addresses
    source: 'Amazon VPC: Connect to the internet'
    sign: ≈
    hsmlab: 'They are stored and returned, and block deletions as on AWS, but carry no traffic. Addresses come from 203.0.113.0/24. A deleted NAT gateway disappears immediately. Uncaught: network.'
    tests: [test/aws-api/ec2-inventory, domain/test/network/surroundings]
  - aws: A request that is repeated with its client token creates nothing
    source: Ensuring idempotency in Amazon EC2 API requests
    sign: ≈
    hsmlab: 'The same in EC2, but the other members of a network request are not compared. CreateResourceShare of AWS RAM creates a second share. Uncaught: account.'
    tests: [aws-ec2/test/routes]
  - aws: Regions and Availability Zones
    source: 'Amazon EC2 API Reference: DescribeAvailabilityZones'
    sign: ≈
    hsmlab: 'Every Region has zones a to c, and four Regions also list a zone d. In us-east-1, zones d to f can be used but are not listed by default. Zone a has the id az1 in every account. Uncaught: account.'
    tests: [test/aws-api/ec2-inventory]
  - aws: Instances
    source: Amazon EC2 API Reference
    sign: ≈
    hsmlab: 'Instances are [records without a virtual machine](docs/aws/ec2.md). Their state changes immediately. Uncaught: waits.'
    tests: [aws-ec2/test/keys, test/terraform/terraform-client-instance.long]
  - aws: Public images
    source: 'Amazon EC2 API Reference: DescribeImages'
    sign: ≈
    hsmlab: "There are [a few images](docs/aws/ec2.md#images), with AWS's owners and name patterns. Any other image id is accepted too. Uncaught: account."
    tests: [test/ebs/client-instance]
  - aws: The default VPC is 172.31.0.0/16
    source: 'Amazon VPC: Default VPCs'
    sign: ≠
    hsmlab: 'It is 10.0.0.0/16. Uncaught: network.'
  - aws: Routes, security group rules and network ACLs decide which HSMs a client can reach, whether it is in the same VPC, a peered VPC or a shared subnet.
    source: 'Review the security group for your cluster; Amazon VPC: Share your VPC'
    sign: ≈
    hsmlab: 'They apply only to programs that you [place in a subnet](docs/aws/clusters.md#place-clients-in-a-network). Uncaught: network.'
    tests: [test/aws-api/client-place, domain/test/network/reach]
  - aws: The subnets of a default VPC cannot be shared.
    source: 'Amazon VPC: Responsibilities and permissions for owners and participants'
    sign: ≠
    hsmlab: 'They can, so that the ready-made cluster can be shared. Uncaught: network.'
    tests: [test/aws-api/shared-subnets.long]
  - aws: An account outside the owner's organization must accept an invitation to use a shared resource.
    source: 'AWS RAM: Accept and reject resource share invitations'
    sign: ≠
    hsmlab: 'There are no invitations. All accounts behave like members of one organization with sharing enabled. hsmlab has no organizations, so it cannot tell which account would need an invitation. Uncaught: account.'
    tests: [aws-ec2/test/networks]
  - aws: Names, ARNs and durations have limits. A chained role session lasts at most one hour.
    source: AWS STS API Reference
    sign: ≠
    hsmlab: "The same, but a role's own maximum duration applies only if the role was created through the IAM API and `--iam` is on. Other roles allow 12 hours. Uncaught: credentials."
    tests: [aws-identity/test/sts, test/aws-api/sts]
  - aws: Credentials from GetSessionToken and GetFederationToken have restricted access to IAM and STS.
    source: AWS STS API Reference
    sign: ≈
    hsmlab: '[The same](docs/aws/iam.md#sessions) with `--iam`. The messages of STS may differ. Uncaught: credentials.'
    tests: [aws-identity/test/sts]
  - aws: CloudTrail records a `sessionContext` for temporary credentials
    source: published records
    sign: ≈
    hsmlab: "It has the creation date and `mfaAuthenticated`. Only a role's session has a `sessionIssuer`. Uncaught: values."
    tests: [aws-cloudtrail/test/user-identity]
  - aws: Tokens of OpenID Connect providers are verified
    source: 'AWS STS API Reference: AssumeRoleWithWebIdentity'
    sign: ≠
    hsmlab: "Only the token's format and expiration are checked. With `--iam`, all tokens are refused. hsmlab never fetches a provider's keys. Uncaught: credentials."
    tests: [aws-identity/test/sts, test/aws-api/sts]
  - aws: An MFA code must match the device
    source: AWS STS API Reference
    sign: ≠
    hsmlab: 'Any `SerialNumber` with any `TokenCode` counts as MFA. hsmlab has no MFA devices. Uncaught: credentials.'
    tests: [test/policies/condition-keys]
  - aws: A federated user cannot create that role. It cannot be deleted while the account has a cluster.
    source: Resolving cluster creation failures; Service-linked roles for AWS CloudHSM
    sign: =
    hsmlab: "Credentials from GetFederationToken create no cluster until the account has the role or a cluster (AWS's error: unknown), and the deletion task fails. Rule: `federated-cluster`, `linked-role-in-use`."
    tests: [test/aws-api/strict-clusters]
  - aws: The key pair and instance profile of a new instance must exist.
    source: 'Amazon EC2 API Reference: RunInstances'
    sign: =
    hsmlab: 'An unknown name returns InvalidKeyPair.NotFound or InvalidParameterValue. Rule: `key-pair`, `instance-profile`.'
    tests: [test/ebs/client-instance]
  - aws: AWS managed policies
    source: AWS Managed Policy Reference
    sign: ≈
    hsmlab: '[Some of them](docs/appendix/iam.md#aws-managed-policies) exist, each with one version and no description. Stricter.'
    tests: [test/policies/iam-api]
  - aws: Managed, inline, session and trust policies each have their own validation rules.
    source: moto's validator; published error messages
    sign: ≈
    hsmlab: hsmlab applies [the known rules](docs/aws/iam.md#valid-policies), and validates session policies like inline policies. It refuses all 78 invalid documents in moto's tests. It also refuses 16 of moto's 54 valid ones, mostly because they use a placeholder as an action, operator or condition key. Stricter.
    tests: [policy/test/documents]
  - aws: VPCs, subnets, security groups, peering, route tables, network ACLs, network interfaces, tags
    source: Amazon EC2 API Reference
    sign: ≈
    hsmlab: hsmlab has the operations that CloudHSM, Terraform and inventory tools use, with EC2's error codes. It supports only IPv4, and has no prefix lists, VPC endpoints or transit gateways. Every account has a default VPC. Stricter.
    tests:
      [aws-ec2/test/networks, test/aws-api/networks, test/aws-api/ec2-inventory, test/terraform/terraform-cluster.long]
  - aws: The root device of an image has a `SnapshotId`.
    source: 'Amazon EC2 API Reference: DescribeImages'
    sign: ≠
    hsmlab: The member is missing, because no snapshot exists for an image. Stricter.
  - aws: Key pairs and their fingerprints
    source: Verify the fingerprint of your key pair
    sign: ≠
    hsmlab: The same, except that the format `ppk` is refused. Stricter.
    tests: [test/ebs/client-instance]
  - aws: EC2 resources that no other row names
    source: –
    sign: ≠
    hsmlab: Lists are empty. A request to create one is refused, with a message that says what is supported. Stricter.
    tests: [test/aws-api/ec2-inventory]
  - aws: CreateHsm creates the security group again if it has been deleted.
    source: Review the security group for your cluster
    sign: ≠
    hsmlab: The group can be deleted while the cluster has no HSMs, and is not created again. Create a new cluster from a backup. Stricter.
  - aws: Tracked connections may stay open when a security group rule is revoked.
    source: 'Amazon EC2: Security group connection tracking'
    sign: ≠
    hsmlab: Connections are cut within a second, as if their packets were dropped. Stricter.
    tests: [test/aws-api/client-place]
  - aws: The address ranges of different VPCs may overlap.
    source: 'Amazon VPC: VPC CIDR blocks'
    sign: ≈
    hsmlab: The same. A client sees all VPCs, so CreateHsm avoids the addresses of other HSMs. If `IpAddress` repeats one, [the CA or the id](docs/connect/settings.md#which-cluster-a-program-gets) must select the cluster. In docker compose, use `--cluster-id` for HSMs in subnets that you created. Stricter.
    tests: [domain/test/cluster/replacement, client-proxy/test/cluster-selector]
  - aws: "`MinimumSessionTokenSize` is supported, a token's claim can name the session, and role chaining keeps tags and the source identity."
    source: AWS STS API Reference
    sign: ≠
    hsmlab: The same, but responses lack `SessionTokenSize` and `SessionTokenUtilization`. Stricter.
    tests: [test/aws-api/request-members]
  - aws: Requests are refused if the access key or signature is wrong, the clock is off by more than five minutes, or the session token is missing.
    topic: Accounts, permissions and networks
    source: Troubleshoot signed requests for AWS APIs
    sign: =
    hsmlab: The same with `--iam`. The errors are UnrecognizedClientException and InvalidSignatureException with AWS's messages; EC2 returns AuthFailure and RequestExpired.
    tests: [test/aws-api/iam, aws-front/test/iam]
  - aws: Each operation needs certain actions on certain resources. DeleteHsm and the Describe actions need the resource `*`.
    topic: Accounts, permissions and networks
    source: 'Service Authorization Reference: AWS CloudHSM'
    sign: =
    hsmlab: "The same, including dependent EC2, IAM and tagging actions: see [IAM](docs/aws/permissions.md). CloudHSM's own guide contradicts the reference: it says that no action has resource-level permissions, and limits DescribeBackups to `backup/*` in an example. That example allows nothing here."
    tests: [aws-cloudhsm/test/permissions, test/aws-api/permissions]
  - aws: 'CloudHsmAccessDeniedException: `User: … is not authorized to perform: … on resource: …`'
    topic: Accounts, permissions and networks
    source: 'IAM User Guide: Troubleshoot access denied error messages'
    sign: =
    hsmlab: The same message, including the reason.
    tests: [test/aws-api/iam]
  - aws: ListRoles and ListUsers are authorized on `role/` and `user/`
    topic: Accounts, permissions and networks
    source: aws-emulator-evaluation-suite; published error messages
    sign: ≈
    hsmlab: The same, followed by `PathPrefix`. Groups and instance profiles follow this pattern. Neutral.
    tests: [aws-identity/test/permissions]
  - aws: CreateCluster creates the security group `cloudhsm-cluster-<id>-sg`, which allows TCP ports 2223 to 2225 between its members.
    topic: Accounts, permissions and networks
    source: Review the security group for your cluster
    sign: =
    hsmlab: The same.
    tests: [test/aws-api/networks, domain/test/network]
  - aws: What happens to that group when the cluster is deleted
    topic: Accounts, permissions and networks
    source: –
    sign: '?'
    hsmlab: It is deleted too, so that its VPC can be deleted.
    tests: [test/aws-api/networks]
  - aws: Temporary credentials of a role, user or federated user have an `ASIA…` key, a session token and an expiration time.
    topic: Temporary credentials
    source: AWS STS API Reference
    sign: ≈
    hsmlab: The same. They are valid only at hsmlab's endpoint. Neutral.
    tests: [test/aws-api/sts, aws-front/test/access]
  - aws: A session token has at most 4,096 bytes. A larger one fails with PackedPolicyTooLarge.
    topic: Temporary credentials
    source: aws-emulator-evaluation-suite
    sign: '?'
    hsmlab: AWS does not publish the token format. hsmlab allows about 2,500 bytes of tags, a limit that is estimated from one recorded error. Session policies do not count towards it. `PackedPolicySize` is an estimate too.
    tests: [aws-identity/test/sts]
  - aws: Expired and invalid tokens
    topic: Temporary credentials
    source: Common Errors
    sign: =
    hsmlab: STS returns ExpiredToken and InvalidClientTokenId. CloudHSM returns ExpiredTokenException and UnrecognizedClientException. EC2 returns RequestExpired and AuthFailure.
    tests: [test/aws-api/sts, aws-front/test/access]
  - aws: Whether a role session carries MFA information
    topic: Temporary credentials
    source: 'IAM User Guide: Configuring MFA-protected API access'
    sign: '?'
    hsmlab: It does, and passes the information on to chained sessions. AWS's guide says that credentials from AssumeRole carry none.
    tests: [aws-identity/test/sts]
Users and keys:
  - aws: Passwords are derived with PBKDF2 on hsm2m.medium
    source: Known issues for AWS CloudHSM cluster modification
    sign: ≠
    hsmlab: 'hsmlab uses PBKDF2-HMAC-SHA-256 with 30,000 iterations (`passwordIterations`), and with one for the published passwords `password` and `password1`. A password that has matched is not hashed again, so logins are much faster than on AWS. The [profile](docs/appendix/explore.md#warnings-of-the-profile) warns of repeated logins. Uncaught: load.'
    tests: [crypto/test/password]
  - aws: A token key has one reference for the whole cluster. The references of a pair need not be adjacent.
    source: List keys for a user with CloudHSM CLI
    sign: ≈
    hsmlab: "The reference is (range number of the creating HSM << 24) + a counter, and longer than AWS's. In a key pair, the public key has H and the private key H + 1. Uncaught: values."
    tests: [hsm-node/test/client, domain/test/hsm/golden]
  - aws: The audit opcode for a changed attribute
    source: AWS CloudHSM audit log reference
    sign: ≈
    hsmlab: 'CN_MODIFY_OBJECT, or CN_SHARE_OBJECT (which names no key), on every HSM to which the client sends the change. Synchronization between HSMs is not audited. Uncaught: values.'
    tests: [domain/test/hsm/golden]
  - aws: There is no C_CopyObject
    source: Supported API operations
    sign: ≠
    hsmlab: 'Copying is possible only after `configure-pkcs11 --enable-copy-object`, and inside the JCE provider. A copy has the restrictions of its original, and is never trusted. It is audited as CN_CREATE_OBJECT. Uncaught: extensions.'
    tests: [domain/test/key/key-from-elsewhere, hsm-node/test/client]
  - aws: An admin cannot change the password of another user who is logged in.
    source: Change a user's password with CloudHSM CLI
    sign: =
    hsmlab: "`user change-password` and `user change-mfa` are refused (AWS's message: unknown). Rule: `logged-in-password`."
    tests: [test/cloudhsm-cli/guide-rules.long]
  - aws: "`user replicate` fails if the user's role, lock, quorum or MFA status is inconsistent in the source, or differs in the destination."
    source: Client SDK 5 user replicate failures
    sign: =
    hsmlab: "The same. With the rule off, only different roles and an inconsistent lock or MFA status fail. The other cases then overwrite the destination's user, which can unlock it. Rule: `user-attributes`."
    tests: [hsm-node/test/client/clone-clusters, test/cloudhsm-cli/procedures.long]
  - aws: With several clusters in the configuration, the CLI cannot reach a cluster that was added with `configure-cli -a`.
    source: Multi-cluster prerequisites for AWS CloudHSM
    sign: =
    hsmlab: '`--cluster-id` fails until `add-cluster` has named the cluster. Rule: `cluster-without-id`.'
    tests: [client-proxy/test/client-proxy]
  - aws: A trust anchor in DER format cannot be registered.
    source: Known issues for hsm2m.medium
    sign: =
    hsmlab: "It is refused (AWS's message: unknown). Rule: `der-trust-anchor`."
    tests: [test/cloudhsm-cli/guide-rules.long]
  - aws: '`key share` and `key unshare`. A key can be shared with up to seven crypto users beside its owner.'
    source: Share a key using CloudHSM CLI
    sign: =
    hsmlab: "An eighth user is refused, with hsmlab's own message. Rule: `share-limit`."
    tests: [cloudhsm-cli/test/cloudhsm/key-guide, test/cloudhsm-cli/key-changes]
  - aws: Registering an anchor again repairs the HSMs that lack it, but fails with `Trust anchor is already installed in Hsm.`
    source: measured with Client SDK 5.18 in RadiumGu/pix-proxy-samples
    sign: ≠
    hsmlab: 'It repairs them and succeeds. With `--strict`, it repairs them and fails. Lenient: `repeated-trust-anchor`.'
    tests: [client/test/cli-socket]
  - aws: More than five wrong passwords lock a user. An admin unlocks the user by changing the password. A cluster with several HSMs may allow more attempts.
    source: Log in to an HSM using CloudHSM CLI
    sign: ≈
    hsmlab: The sixth wrong password locks the user, because every login goes to all reachable HSMs. Each HSM has its own counter, which survives a restart. Stricter.
    tests: [domain/test/hsm, client/test/login]
  - aws: The appliance user can change its password, and extract and insert masked keys. All users can read key digests.
    source: HSM user permissions table for CloudHSM CLI
    sign: ≈
    hsmlab: No program can log in as `app_user`, and no command reads digests or masked keys. Only replication uses them. Stricter.
    tests: [domain/test/hsm]
  - aws: The help of `logout` lists `--version`, and the help of `login` lists the subcommand `help`.
    source: Log out of an HSM; Log in to an HSM using CloudHSM CLI
    sign: ≠
    hsmlab: Use `cloudhsm-cli --version` and `help login`. `quit` has no help page. Stricter.
    tests: [cloudhsm-cli/test/cloudhsm/parse]
  - aws: A trust anchor has an RSA key of 2048, 3072 or 4096 bits, or a P-256, P-384 or P-521 key. Its chain has up to 6,980 bytes.
    source: Register a trust anchor with CloudHSM CLI
    sign: ≈
    hsmlab: 'The same. hsmlab also limits a chain to four certificates, and checks their validity, signature algorithms and CA extensions (AWS: unknown). Stricter.'
    tests: [adapter-node/test/x509/client-chain]
  - aws: 'A new cluster has two users: `admin`, an unactivated-admin, and `app_user`.'
    topic: Users
    source: Activate the cluster
    sign: =
    hsmlab: 'The password of the unactivated admin is `password` (AWS: unknown).'
    tests: [domain/test/hsm]
  - aws: A failed login has return code 157 (unknown name) or 163 (wrong password).
    topic: Users
    source: Interpreting AWS CloudHSM audit logs
    sign: =
    hsmlab: The audit record is written before the response is sent.
    tests: [domain/test/hsm]
  - aws: The error code for a locked user
    topic: Users
    source: –
    sign: '?'
    hsmlab: CKR_PIN_LOCKED. The audit log shows 163.
    tests: [domain/test/hsm]
  - aws: A second `login` without a `logout`, as in the steps for getting a quorum token
    topic: Users
    source: User management with quorum authentication enabled
    sign: '?'
    hsmlab: It fails with `The user is logged in already.` The first login stays valid.
  - aws: '`cluster-coverage` of a user is `inconsistent` if only some HSMs have the user. It stays `full` if only the role, lock or MFA status differs.'
    topic: Users
    source: Client SDK 5 user or policy contains inconsistent values
    sign: ≈
    hsmlab: 'The same. It is also `inconsistent` if an HSM has missed a password change, or has been unreachable since the user was changed (AWS: unknown). Neutral.'
    tests: [client/test/users, test/cloudhsm-cli/procedures.long]
  - aws: A change to a user may reach only some HSMs.
    topic: Users
    source: Client SDK 5 user or policy contains inconsistent values
    sign: ≈
    hsmlab: The command fails with CKR_FUNCTION_FAILED if an HSM refused the change, and warns if an HSM was unreachable. Both messages give the number of HSMs. Repeating the command applies the change to the remaining HSMs, and a repeated `user create` sets the password on all of them. Neutral.
    tests: [client/test/users]
  - aws: A login with old credentials, after one HSM has missed a user's deletion or password change
    topic: Users
    source: –
    sign: '?'
    hsmlab: It fails with CKR_PIN_INCORRECT. HSMs record the time of these changes, and the latest one wins.
    tests: [client/test/users]
  - aws: Passwords have 8 to 32 characters, and no colon
    topic: Users
    source: AWS CloudHSM quotas; Create an AWS CloudHSM user with CloudHSM CLI
    sign: =
    hsmlab: The same.
    tests: [cloudhsm-cli/test/cloudhsm/single-command]
  - aws: A user who owns keys or is logged in cannot be deleted
    topic: Users
    source: Delete an AWS CloudHSM user with CloudHSM CLI
    sign: =
    hsmlab: The same.
    tests: [domain/test/hsm]
  - aws: The shares of a deleted user
    topic: Users
    source: –
    sign: '?'
    hsmlab: They stay, and a new crypto user with that name inherits them. `hsmlab audit user` names these keys.
    tests: [audit/test/what-clients-had]
  - aws: Only crypto users can compute digests.
    topic: Users
    source: HSM user permissions table for CloudHSM CLI
    sign: '?'
    hsmlab: C_Digest needs no login, because the page on PKCS#11 mechanisms says that the client computes digests.
    tests: [pkcs11-server/test]
  - aws: A token file contains one record of 80 bytes for each HSM. A single `openssl` signature over the records is valid on all HSMs.
    topic: Quorum and MFA
    source: User management with quorum authentication enabled; samples decoded
    sign: =
    hsmlab: The same layout.
    tests: [domain/test/quorum, test/cloudhsm-cli/quorum.int]
  - aws: The numbers of the services quorum, cluster and key-management in those records, and their names in token files
    topic: Quorum and MFA
    source: –
    sign: '?'
    hsmlab: The numbers are 4, 7 and 6. The names are `quorum-management`, `cluster-management` and `key-management`.
    tests: [domain/test/quorum]
  - aws: A token is valid only for its requester, within one login, for one operation and for ten minutes. An HSM holds up to 1,024.
    topic: Quorum and MFA
    source: User management with quorum authentication enabled; Manage quorum authentication
    sign: =
    hsmlab: Tokens are kept only in memory. An expired token is deleted immediately, and not only when the HSM is full.
    tests: [hsm-node/test/client/quorum, domain/test/hsm/quorum]
  - aws: How many tokens can be active. The overview pages allow one for each service, but the command's page one for each admin and service, and any number for keys.
    topic: Quorum and MFA
    source: conflicting pages
    sign: '?'
    hsmlab: hsmlab follows the command's page, and limits the service `cluster` in the same way. A crypto user can also get a token for a key without quorum values.
    tests: [domain/test/hsm/quorum]
  - aws: Whether an admin can generate a token for a service whose quorum value is 1. The guide rules it out only for the service `quorum`.
    topic: Quorum and MFA
    source: Change the quorum minimum value
    sign: '?'
    hsmlab: No, for all three admin services. Run `set-quorum-value` first.
    tests: [domain/test/hsm/quorum]
  - aws: The first value of the service `user` needs no approval. Later changes need a token of the service `quorum`, whose own value may not be lower.
    topic: Quorum and MFA
    source: Change the quorum minimum value
    sign: =
    hsmlab: 'The value of `cluster` may exceed that of `quorum` (AWS: unknown).'
    tests: [domain/test/hsm/quorum]
  - aws: Whether an admin service can return to its initial value 1. The guide allows values from 2 to 8.
    topic: Quorum and MFA
    source: –
    sign: '?'
    hsmlab: Yes, with approval.
    tests: [domain/test/hsm/quorum]
  - aws: '`Quorum approval is required for this operation`, `Quorum Failed`, `Invalid quorum value provided.`'
    topic: Quorum and MFA
    source: User management …, Key management and usage with quorum authentication enabled
    sign: =
    hsmlab: The same messages. A PKCS#11 program gets CKR_FUNCTION_FAILED.
    tests: [hsm-node/test/client/quorum]
  - aws: Error messages for too few approvals, wrong signatures, and a key's quorum value of 0 or 1
    topic: Quorum and MFA
    source: client SDK 5.18, seen by users
    sign: =
    hsmlab: The same messages, although AWS's documentation allows 0 and 1.
    tests: [hsm-node/test/client/quorum]
  - aws: A key's quorum values may not exceed its number of users. The guide does not say whether `key unshare` checks that.
    topic: Quorum and MFA
    source: Supported service names and types for quorum authentication
    sign: '?'
    hsmlab: The limit is checked only when the key is created. A key that loses too many users can no longer get approvals, not even to be shared again. It can be deleted.
  - aws: The two quorum values of a new key are optional. The guide does not say whether one can be given without the other.
    topic: Quorum and MFA
    source: Generate a symmetric AES key with CloudHSM CLI
    sign: '?'
    hsmlab: Both or neither must be given. A single value gets the message for the value 0, which names both values.
    tests: [domain/test/hsm/quorum]
  - aws: Whether a key that two users have registered counts twice
    topic: Quorum and MFA
    source: –
    sign: '?'
    hsmlab: No, it counts once.
    tests: [hsm-node/test/client/quorum]
  - aws: Changing the password of another user needs approval.
    topic: Quorum and MFA
    source: Manage quorum authentication
    sign: =
    hsmlab: 'Changing your own password or MFA setup needs none (AWS: unknown).'
    tests: [domain/test/hsm/quorum]
  - aws: How often an approval for a key can be used in a cluster with several HSMs
    topic: Quorum and MFA
    source: –
    sign: '?'
    hsmlab: Once in the whole cluster. One HSM checks the approval and performs the operation, and the others discard their tokens.
    tests: [hsm-node/test/client/quorum]
  - aws: If a key has quorum values, its users must approve wrap, unwrap, share, unshare, set-attribute and sign.
    topic: Quorum and MFA
    source: Supported service names and types for quorum authentication
    sign: =
    hsmlab: 'Other operations need no approval, and neither does an admin who sets the attribute trusted (AWS: unknown).'
    tests: [hsm-node/test/client/quorum, test/cloudhsm-cli/quorum.int]
  - aws: Quorum values can be set when a key is imported, but `key import pem` has no such options.
    topic: Quorum and MFA
    source: conflicting pages
    sign: '?'
    hsmlab: Only `key generate-…` and `key unwrap` set them. `key import pem` imports public keys, which have no quorum values.
  - aws: An MFA login needs a password, and a signed token for each HSM. MFA and quorum use the same registered key. A password change deregisters it for both.
    topic: Quorum and MFA
    source: Quorum authentication and MFA; Token file reference for MFA
    sign: =
    hsmlab: A user without MFA keeps the quorum key, unless `--deregister-quorum` or `--change-quorum` is given.
    tests: [test/cloudhsm-cli/quorum.int]
  - aws: MFA should use the key that the user has registered for quorum approvals. `--change-quorum` changes both keys.
    topic: Quorum and MFA
    source: Quorum authentication and MFA; Change a user's MFA setup with CloudHSM CLI
    sign: '?'
    hsmlab: Another key is refused without `--change-quorum`, also when an MFA key is rotated.
  - aws: A user with MFA who gives only the password
    topic: Quorum and MFA
    source: –
    sign: '?'
    hsmlab: The attempt is answered and counted like a wrong password, so that it does not reveal whether the password was correct.
    tests: [test/cloudhsm-cli/quorum.int]
  - aws: An HSM that comes back while a user with MFA is logged in
    topic: Quorum and MFA
    source: –
    sign: '?'
    hsmlab: The client does not use that HSM until the next login.
    tests: [hsm-node/test/client/quorum]
  - aws: Users and policies, including MFA settings, are never synchronized between HSMs. A new HSM gets them from the backup.
    topic: Quorum and MFA
    source: Client SDK 5 user or policy contains inconsistent values; AWS CloudHSM cluster synchronization
    sign: =
    hsmlab: The same, also for quorum values and registered keys. Differences are reported as `inconsistent`.
    tests: [hsm-node/test/client/quorum, test/cloudhsm-cli/quorum.int]
  - aws: The audit log has the opcodes CN_GET_TOKEN, CN_APPROVE_TOKEN, CN_DELETE_TOKEN and CN_SET_M_VALUE.
    topic: Quorum and MFA
    source: AWS CloudHSM audit log reference
    sign: =
    hsmlab: Registering a key and setting timeouts are not audited, because AWS lists no opcodes for them.
    tests: [test/cloudhsm-cli/quorum.int]
  - aws: The order of `user list`
    topic: User and quorum commands
    source: List all AWS CloudHSM users with CloudHSM CLI
    sign: '?'
    hsmlab: Users are sorted by name, and `app_user` is last. All of AWS's samples have this order.
    tests: [test/cloudhsm-cli/crypto-user.int]
  - aws: The members of a listed user. Some samples lack `quorum`, and one has the role `crypto_user`.
    topic: User and quorum commands
    source: conflicting samples
    sign: '?'
    hsmlab: '`quorum` is always present, and the role is `crypto-user`.'
    tests: [cloudhsm-cli/test/cloudhsm/single-command]
  - aws: Hyphens in a user name. The samples of `user replicate` have them, but `user create` allows only underscores.
    topic: User and quorum commands
    source: conflicting pages
    sign: '?'
    hsmlab: They are refused.
    tests: [cloudhsm-cli/test/cloudhsm/single-command]
  - aws: The repair of an inconsistent user runs `user change-mfa token-sign --disable`, but the command's page has only `--deregister`.
    topic: User and quorum commands
    source: conflicting pages
    sign: '?'
    hsmlab: '`--disable` is a syntax error. Use `--deregister`, or only `user change-password`, which also turns MFA off.'
    tests: [test/cloudhsm-cli/guide-rules.long]
  - aws: Whether `--deregister-mfa` and `--deregister-quorum` take a value. The syntax shows one, but the page names no values.
    topic: User and quorum commands
    source: Change a user's password with CloudHSM CLI
    sign: '?'
    hsmlab: They are flags.
    tests: [test/cloudhsm-cli/guide-rules.long]
  - aws: The output of `quorum token-sign generate` has `filepath` on one page, and `path` on others.
    topic: User and quorum commands
    source: conflicting samples
    sign: '?'
    hsmlab: It has both. A single command adds `note`, because its token expires with its login.
    tests: [test/cloudhsm-cli/quorum.int]
  - aws: The numbers in `quorum token-sign list` are plain on one page, and objects with `value` on another.
    topic: User and quorum commands
    source: conflicting samples
    sign: '?'
    hsmlab: They are plain numbers, as on the command's page.
    tests: [test/cloudhsm-cli/quorum.int]
  - aws: '`set-quorum-value` prints `Set Quorum Value successful`, or the same in lower case. Its page lists the service `registration`, but its syntax does not.'
    topic: User and quorum commands
    source: conflicting samples
    sign: '?'
    hsmlab: The message has capitals, and `registration` is refused.
    tests: [test/cloudhsm-cli/quorum.int]
  - aws: The page of `user change-quorum token-sign register` names only admins, and that of `quorum token-sign generate` lacks `--filter`. The procedures for keys need both.
    topic: User and quorum commands
    source: conflicting pages
    sign: '?'
    hsmlab: Crypto users can register a key, and `--filter` selects the key of a token. Only admins can run `quorum token-sign delete`, as its page says.
    tests: [test/cloudhsm-cli/quorum.long]
  - aws: '`list-trust-anchors` needs no login, but `get-enforcement` does. A certificate reference is hexadecimal or decimal.'
    topic: mTLS commands
    source: List trust anchors; Get the mTLS enforcement level; Deregister a trust anchor
    sign: =
    hsmlab: The same.
    tests: [test/cloudhsm-cli/guide-rules.long]
  - aws: If the client's private key has a passphrase, the program repeatedly asks for it on standard input, and its calls time out.
    topic: mTLS commands
    source: Known issues for hsm2m.medium
    sign: ≠
    hsmlab: The program cannot connect, and the error names the key file. hsmlab never asks for the passphrase. Neutral.
  - aws: Deregistering an unknown reference
    topic: mTLS commands
    source: Client SDK 5 user or policy contains inconsistent values
    sign: '?'
    hsmlab: It succeeds, so that a repeated command completes a partial change. `cluster-coverage` counts only reachable HSMs.
    tests: [domain/test/hsm/mtls]
  - aws: KMS key stores do not support mTLS.
    topic: mTLS commands
    source: Set up mutual TLS between client and AWS CloudHSM
    sign: =
    hsmlab: 'Under enforcement, a key store fails to connect with NETWORK_ERRORS (AWS: unknown).'
  - aws: The client replicates a new key to the other HSMs. The service replicates any key that is still missing.
    topic: Keys
    source: Understanding AWS CloudHSM key synchronization; Interpreting AWS CloudHSM audit logs
    sign: =
    hsmlab: The client starts with other Availability Zones. The HSMs compare their keys every second (`syncPeriodMillis`). As on AWS, only the client's replication is audited.
    tests: [client/test/key-creation, protocol/test/peer, simulation]
  - aws: 'A key must be on two HSMs before it is used: `Key … does not meet the availability requirements - The key must be available on at least 2 HSMs before being used.`'
    topic: Keys
    source: Change AWS CloudHSM client key durability settings
    sign: =
    hsmlab: The same log message. `--disable-key-availability-check` of `configure-pkcs11` and `configure-cli` disables the check.
    tests: [client/test/key-availability]
  - aws: The check runs at key generation, at `key list`, at a new look-up and in each new process. A key object that was found earlier keeps working with one HSM.
    topic: Keys
    source: AWS CloudHSM error seen during key availability check; AWS's JCE sample KeyCacheExampleRunner
    sign: =
    hsmlab: The same, in [every client](docs/chaos/cluster-failures.md#one-hsm-left).
    tests: [client/test/key-availability, test/faults/one-hsm-left]
  - aws: The PKCS#11 code for that error
    topic: Keys
    source: –
    sign: '?'
    hsmlab: CKR_FUNCTION_FAILED, from C_SignInit or a similar call. The search succeeds. The refusal comes within seconds; one user waited 87 s for that of AWS's CLI.
    tests: [test/faults/one-hsm-left]
  - aws: A PKCS#11 handle that a program has kept, after it searches for the same key with one HSM left
    topic: Keys
    source: –
    sign: '?'
    hsmlab: The kept handle works. The search returns another handle, whose use fails until two HSMs have the key.
    tests: [test/faults/one-hsm-left]
  - aws: The error of a call that goes to an HSM that a new key has not reached, and the length of that delay
    topic: Keys
    source: Understanding key synchronization
    sign: '?'
    hsmlab: See the fault [`key-sync-delay`](docs/chaos/cluster-failures.md#a-new-key-is-late).
    tests: [client/test/key-sync-delay]
  - aws: A key generation whose outcome the client does not know
    topic: Keys
    source: –
    sign: '?'
    hsmlab: It returns CKR_FUNCTION_FAILED with "outcome unknown". The key may still appear later.
    tests: [client/test/key-creation]
  - aws: How deletions are synchronized
    topic: Keys
    source: –
    sign: '?'
    hsmlab: A deleted key leaves a tombstone on every HSM, so a replica that arrives later cannot bring the key back.
    tests: [domain/test/sync, simulation]
  - aws: Conflicting changes to a key's attributes on two HSMs
    topic: Keys
    source: –
    sign: '?'
    hsmlab: For each attribute, the later change wins, according to a hybrid logical clock. One-way attributes (extractable, modifiable, wrap-with-trusted) never revert. The overwritten change is recorded.
    tests: [domain/test/sync/merge, hsm-node/test/client/key-changes]
  - aws: '`key set-attribute` changes label, id, destroyable and the usage flags. Modifiable, extractable and wrap-with-trusted can be changed in only one direction. The owner makes these changes, but only an admin can change trusted.'
    topic: Keys
    source: Supported attributes for CloudHSM CLI; Set the attributes of keys with CloudHSM CLI; Trusted key attributes in AWS CloudHSM
    sign: =
    hsmlab: A change goes to all HSMs, and is acknowledged when two have it. Setting token turns a session key into a token key with the same other attributes.
    tests: [hsm-node/test/client/key-changes, test/cloudhsm-cli/key-changes]
  - aws: 'Whether `key set-attribute` can set wrap-template and unwrap-template. The table of attributes says so, but gives no syntax, and another page reserves them for PKCS #11.'
    topic: Keys
    source: Supported attributes for CloudHSM CLI; How to unwrap a data key with a trusted key
    sign: '?'
    hsmlab: They can be set only through PKCS#11, and `key list` does not show them.
  - aws: Whether the attributes and shares of a session key can be changed
    topic: Keys
    source: –
    sign: '?'
    hsmlab: Yes, by the program that created the key. The change is not audited.
    tests: [hsm-node/test/client/key-exchange]
  - aws: Error codes for forbidden changes
    topic: Keys
    source: –
    sign: '?'
    hsmlab: CKR_ATTRIBUTE_READ_ONLY (one-way attributes, trusted), CKR_ACTION_PROHIBITED (not the owner, not modifiable), CKR_ATTRIBUTE_VALUE_INVALID (no such user).
    tests: [hsm-node/test/client/key-changes]
  - aws: A client whose clock is far ahead
    topic: Keys
    source: –
    sign: '?'
    hsmlab: The HSM refuses a timestamp that is more than a day ahead of its own clock and log.
    tests: [domain/test/sync/stamp]
  - aws: A cluster holds 16,666 keys, of which at most 3,333 are asymmetric.
    topic: Keys
    source: AWS CloudHSM quotas
    sign: =
    hsmlab: Each HSM enforces the quota when a key is created, but never refuses a replica.
    tests: [domain/test/hsm]
  - aws: The error code for a full HSM
    topic: Keys
    source: –
    sign: '?'
    hsmlab: CKR_DEVICE_MEMORY.
    tests: [domain/test/hsm]
  - aws: Users with whom a key is shared may use it, but may not delete, export, share or change it, or derive keys from it.
    topic: Keys
    source: Share a key using CloudHSM CLI
    sign: =
    hsmlab: The same.
    tests: [domain/test/key/access]
  - aws: The error code for an operation that is forbidden to such a user, or by the key's flags
    topic: Keys
    source: –
    sign: '?'
    hsmlab: CKR_ACTION_PROHIBITED.
    tests: [domain/test/key/access]
  - aws: Public keys are visible to all crypto users
    topic: Keys
    source: List keys for a user with CloudHSM CLI
    sign: =
    hsmlab: '[PKCS#11](docs/appendix/differences.md#pkcs11-and-cryptography) describes searches before the login.'
    tests: [domain/test/key/access, pkcs11-server/test]
  - aws: The key check value (KCV) is three bytes of an encrypted block of zeros, or of the SHA-1 hash of the public key. HMAC keys have none.
    topic: Keys
    source: Check value in CloudHSM CLI; nine printed key pairs
    sign: =
    hsmlab: 'The hashed value is the DER SubjectPublicKeyInfo, also for ML-DSA (AWS: unknown).'
    tests: [crypto/test/check-value, hsm-node/test/current-check-value]
  - aws: Only the owner can wrap a key. The key must be extractable, and the wrapping key must allow wrapping. A key with wrap-with-trusted can be wrapped only under a key that an admin has marked as trusted.
    topic: Keys
    source: The key wrap command in CloudHSM CLI; Trusted key attributes in AWS CloudHSM
    sign: =
    hsmlab: 'The codes are CKR_KEY_UNEXTRACTABLE and CKR_KEY_NOT_WRAPPABLE (AWS: unknown).'
    tests: [domain/test/key/wrap-rules, hsm-node/test/client/attacks]
  - aws: CKA_UNWRAP_TEMPLATE is added to the caller's template. The call fails if the two conflict.
    topic: Keys
    source: Trusted key attributes in AWS CloudHSM
    sign: =
    hsmlab: 'The same, with CKR_TEMPLATE_INCONSISTENT. CKA_WRAP_TEMPLATE is matched like a search template, and a mismatch returns CKR_KEY_HANDLE_INVALID (AWS: unknown for both codes).'
    tests: [domain/test/key/key-from-elsewhere, hsm-node/test/client/attacks]
  - aws: Whether an untrusted key can unwrap a key that had wrap-with-trusted
    topic: Keys
    source: Understanding trusted keys in AWS CloudHSM
    sign: '?'
    hsmlab: Yes, if it has the value of the wrapping key, because a wrapped key carries no attributes.
  - aws: For imported and unwrapped keys, the attributes local, always-sensitive and never-extractable are false.
    topic: Keys
    source: 'PKCS #11 library attributes tables; the samples of `key import pem` and `key unwrap`'
    sign: =
    hsmlab: Derived keys are local and sensitive, as in AWS's table, although the PKCS#11 standard says that they are not local.
    tests: [domain/test/key/key-from-elsewhere]
  - aws: A plaintext key is imported by wrapping it under a temporary AES key.
    topic: Keys
    source: Interpreting AWS CloudHSM audit logs
    sign: ≈
    hsmlab: The import writes the same two audit events, CN_NIST_AES_WRAP and CN_UNWRAP_KEY, and the temporary key uses up a handle. The import of a public key is logged as CN_CREATE_OBJECT. Neutral.
    tests: [domain/test/hsm/golden]
  - aws: Export is audited as CN_WRAP_KEY (the key) and CN_NIST_AES_WRAP (the wrapping key)
    topic: Keys
    source: Interpreting AWS CloudHSM audit logs
    sign: =
    hsmlab: 'An export under an RSA key has only the first event (AWS: unknown).'
    tests: [domain/test/hsm/golden]
  - aws: A call that uses two keys that are on different HSMs
    topic: Keys
    source: –
    sign: '?'
    hsmlab: All session keys of a program are created on the same HSM, so they can be used with each other and with token keys. Other programs use other HSMs.
    tests: [hsm-node/test/client/key-exchange]
  - aws: A cluster stores up to 60 certificates of 32 KB each. Any session can read, change and delete them, even without a login.
    topic: Keys
    source: 'Certificate storage with the PKCS #11 library; Certificate storage limits; Certificate storage attributes'
    sign: =
    hsmlab: A full store returns CKR_FUNCTION_FAILED. Certificates do not count towards the key quota, but are replicated and backed up like keys. If two changes conflict, the later version of the whole certificate object wins.
    tests: [hsm-node/test/client/certificates]
PKCS#11 and cryptography:
  - aws: The library is `libcloudhsm_pkcs11.so`.
    source: 'PKCS #11 library'
    sign: ≈
    hsmlab: "`libhsmlab_pkcs11.so` replaces it. p11-kit's `p11-kit-client.so` works too, but forwards only the mechanisms that it knows. On Debian 12 that excludes PSS with hashing, and all AES modes except ECB. Uncaught: platform."
    tests: [pkcs11-module/test, test/pkcs11]
  - aws: The first slot has the number 0x2000000000000001.
    source: output of AWS's sample `login_state` (2023); logs of users of libp11 and Krill
    sign: ≈
    hsmlab: "AWS's number is listed, except on Windows, and hsmlab's module then refuses 1 (AWS: unknown). A program that never lists the slots can still open 1, and its profile warns. Rule: `slot-number`. Uncaught: extensions."
    tests: [test/pkcs11/strict]
  - aws: CKA_VALUE of an ML-DSA private key is not supported, so reading it returns CKR_ATTRIBUTE_TYPE_INVALID.
    source: 'PKCS #11 library attributes tables'
    sign: ≠
    hsmlab: 'It returns CKR_ATTRIBUTE_SENSITIVE, as for an EC private key. Uncaught: values.'
  - aws: On Windows the client is in `C:\Program Files\Amazon\CloudHSM`, with tools such as `configure-pkcs11.exe`
    source: AWS CloudHSM Client SDK 5 configure tool; Working with AWS CloudHSM client SDK logs
    sign: ≈
    hsmlab: '[The same folders](docs/connect/aws-client.md#windows), but the tools are `.cmd` files. All logs are in `ProgramData`. Uncaught: platform.'
    tests: [test/windows/java]
  - aws: Numbers of CKK_…_ML_DSA, CKA_CLOUDHSM_PARAMETER_SET and CKD_CLOUDHSM_X963_…
    source: the header that comes with the client SDK
    sign: ≠
    hsmlab: "hsmlab uses its own numbers, 0x8048530x, so compile the program again with AWS's header. Uncaught: platform."
    tests: [pkcs11/test/constants]
  - aws: The format of a wrapped private key
    source: AES key wrapping in AWS CloudHSM
    sign: ≈
    hsmlab: 'DER-encoded PKCS#8, as PKCS#11 specifies. An EC key does not include its public key, and an ML-DSA key is stored as its seed (RFC 9881). Uncaught: values.'
    tests: [adapter-node/test/openssl/key-forms]
  - aws: RSA-OAEP takes no label.
    source: one report of 2019, awsdocs/aws-cloudhsm-user-guide#25
    sign: ≠
    hsmlab: 'A label works, and the profile warns. Uncaught: extensions.'
    tests: [pkcs11-server/test/strict]
  - aws: C_OpenSession with pApplication or Notify returns CKR_ARGUMENTS_BAD.
    source: logs of AWS's library, published by users of jacknji11 (2021) and pkcs11-provider (2024)
    sign: ≈
    hsmlab: "The same, so pkcs11-provider needs `no-session-callbacks`. This check does not apply with p11-kit's module, because it does not report callbacks. Rule: `session-callback`."
    tests: [pkcs11-server/test/sessions, test/pkcs11/key-tools]
  - aws: CKA_PRIVATE false is refused in templates. Public keys are private too.
    source: 'PKCS #11 library attributes tables; measured'
    sign: =
    hsmlab: 'The same, so pkcs11-tool needs `--private`. With the rule off, the attribute is ignored and the key is private, unless you run `configure-pkcs11 --disable-non-private-keys`. Rule: `non-private-key`.'
    tests: [pkcs11-server/test/keys, test/pkcs11/as-measured, test/faults/strict]
  - aws: CKA_SENSITIVE false returns CKR_ATTRIBUTE_VALUE_INVALID when a secret key is generated or imported, although the tables allow it.
    source: measured by Cosmian/kms and cakeys
    sign: =
    hsmlab: 'The same, so pkcs11-tool needs `--sensitive`. It is also refused in C_UnwrapKey and for imported private keys (AWS: unknown). Rule: `non-sensitive-key`.'
    tests: [pkcs11-server/test/strict]
  - aws: CKA_DERIVE of a public key cannot be changed to true.
    source: 'Modifying PKCS #11 library attributes'
    sign: =
    hsmlab: '`key set-attribute` refuses that. Rule: `public-key-derive`.'
    tests: [cloudhsm-cli/test/cloudhsm/key-guide]
  - aws: HMAC keys have at most 64 bytes in PKCS#11. C_GetMechanismInfo reports that limit for SHA-1, and 800 bytes for SHA-2.
    source: Known issues for all HSM instances; client SDK 5.18, seen by users
    sign: ≈
    hsmlab: 'CKM_SHA_1_HMAC refuses more than 64 bytes with CKR_KEY_SIZE_RANGE (AWS: unknown). SHA-2 keeps the reported limit. Rule: `long-hmac-key`.'
    tests: [pkcs11-server/test/strict]
  - aws: CKA_PRIVATE of a certificate must be false.
    source: Certificate storage attributes
    sign: =
    hsmlab: 'CKA_PRIVATE true returns CKR_ATTRIBUTE_VALUE_INVALID (AWS: unknown). Rule: `non-private-key`.'
    tests: [pkcs11-server/test/strict]
  - aws: The label of a certificate has at most 127 characters. A template with an attribute twice is logged as `DuplicateAttribute`.
    source: Certificate storage attributes; Certificate storage audit logs
    sign: ≈
    hsmlab: 'The limit is 127 bytes of UTF-8. A repeated attribute returns CKR_TEMPLATE_INCONSISTENT (AWS: unknown). With the rule off, it is accepted if its values are equal. Rule: `repeated-attribute`.'
    tests: [pkcs11-server/test/strict]
  - aws: Reading CKA_VALUE of a secret key returns CKR_ATTRIBUTE_SENSITIVE.
    source: measured by besu-hsm-plugin, for a derived key
    sign: =
    hsmlab: 'No secret key can be read. With the rule off, the owner can read an extractable key that is not sensitive. Rule: `non-sensitive-key`.'
    tests: [pkcs11-server/test/strict]
  - aws: In FIPS mode, RSA PKCS#1 v1.5 decryption fails in C_Decrypt with CKR_ENCRYPTED_DATA_INVALID.
    source: Deprecation notifications; measured
    sign: =
    hsmlab: 'The same, so `pkcs11-tool --test` aborts. Signatures with this padding work. With the rule off, C_DecryptInit fails instead, and that test skips the mechanism. Rule: `pkcs1-decryption`.'
    tests: [crypto/test/mechanisms, test/pkcs11/pkcs11-tool-keys, test/faults/strict]
  - aws: C_Initialize returns CKR_GENERAL_ERROR if no HSM responds.
    source: measured
    sign: =
    hsmlab: 'The same, after 8 s. With the rule off, it succeeds unless the program has a client certificate, and later calls return CKR_DEVICE_ERROR. Rule: `start-without-hsm`.'
    tests: [pkcs11-module/test/module, test/admission/admission]
  - aws: ECDH takes only CloudHSM's own KDFs.
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: =
    hsmlab: 'The standard ones, such as CKD_SHA256_KDF, return CKR_MECHANISM_PARAM_INVALID (AWS: unknown). Rule: `standard-kdf`.'
    tests: [pkcs11-server/test/strict]
  - aws: Whether public keys are visible before the login. They have CKA_PRIVATE true, and the JCE page says that no key is accessible then.
    source: Supported Java key attributes; reports of users of osslsigncode
    sign: '?'
    hsmlab: 'They are visible, because ssh and other tools search before they log in. With `--strict`, a search does not find them, and their attributes cannot be read. Lenient: `public-key-without-login`.'
    tests: [pkcs11-server/test/strict]
  - aws: The token reports PINs of 8 to 32 bytes
    source: measured
    sign: ≠
    hsmlab: 'It reports 10 to 64 bytes, the possible lengths of `user:password`. With `--strict`, it reports 8 to 32. Lenient: `long-pin`.'
    tests: [test/faults/strict]
  - aws: A program cannot choose the IV of AES-GCM.
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: ≠
    hsmlab: "p11-kit's client library cannot return an IV, so there the program's IV is used, and zeros are refused. With `--strict`, every IV is refused there: use hsmlab's module. Lenient: `own-gcm-iv`."
    tests: [pkcs11-server/test/strict]
  - aws: C_WrapKey refuses a CK_GCM_PARAMS without `ulIvBits`. C_UnwrapKey refuses a pointer to an empty OAEP label.
    source: measured by besu-hsm-plugin and Cosmian/kms
    sign: ≠
    hsmlab: "Both work. With `--strict` and hsmlab's current module, they return CKR_MECHANISM_PARAM_INVALID, also in other functions (AWS: unknown). Lenient: `short-gcm-parameter`, `oaep-label-pointer`."
    tests: [pkcs11-server/test/strict]
  - aws: Whether calls other than C_DeriveKey create session keys in a read-only session. One project says that they do not.
    source: a comment in the code of cakeys
    sign: '?'
    hsmlab: 'They do. With `--strict`, they return CKR_SESSION_READ_ONLY. Lenient: `read-only-session`.'
    tests: [pkcs11-server/test/strict]
  - aws: CKA_WRAP_TEMPLATE and CKA_UNWRAP_TEMPLATE can be read. The table also lists CKA_NEVER_EXTRACTABLE for ML-DSA public keys.
    source: 'PKCS #11 library attributes tables'
    sign: ≠
    hsmlab: The templates can be set and are enforced. Reading any of these attributes returns CKR_ATTRIBUTE_TYPE_INVALID. Stricter.
  - aws: Operations in the wrong order may return CKR_OK and wrong results
    source: 'Known issues for the PKCS #11 library'
    sign: ≠
    hsmlab: They return the error codes that PKCS#11 specifies, so a program that relies on AWS's behaviour fails. Stricter.
    tests: [pkcs11-server/test/call-order]
  - aws: The client has the headers `pkcs11t.h` and `cryptoki.h` beside `cloudhsm_pkcs11_vendor_defs.h`.
    source: 'Supported mechanisms for the PKCS #11 library; Known issues for the PKCS #11 library'
    sign: ≠
    hsmlab: Only the vendor header is installed. Take the standard's headers from OASIS or p11-kit. The vendor header adds `CK_EDDSA_PARAMS` to headers that lack `CKM_EDDSA`, such as those of v2.40. Stricter.
  - aws: The PIN has the form `user:password`. Each configured cluster has one slot.
    topic: PKCS#11
    source: 'Authenticating to the PKCS #11 library; Multiple slot configuration'
    sign: =
    hsmlab: Its token is always present, and there is no slot until a cluster is ACTIVE. If no cluster is configured, programs use the first active one.
    tests: [pkcs11-server/test/library, test/pkcs11]
  - aws: A PIN without a colon
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: CKR_PIN_INCORRECT.
    tests: [pkcs11-server/test/sessions, test/pkcs11/pkcs11-tool]
  - aws: Only crypto users log in through PKCS#11
    topic: PKCS#11
    source: 'Authenticating to the PKCS #11 library'
    sign: =
    hsmlab: 'A user type other than CKU_USER returns CKR_USER_TYPE_INVALID (AWS: unknown).'
    tests: [pkcs11-server/test/sessions]
  - aws: The label of the token
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: '`hsm1`, for the first configured cluster.'
    tests: [pkcs11-server/test/library]
  - aws: The token's flags do not include CKF_USER_PIN_INITIALIZED.
    topic: PKCS#11
    source: measured
    sign: ≠
    hsmlab: The flag is set, because some programs refuse a token without it. With `--strict`, it is not set. A profile cannot tell whether a program relies on it. Neutral.
    tests: [pkcs11-server/test/strict]
  - aws: A pair of one token key and one session key
    topic: PKCS#11
    source: 'PKCS #11 library attributes tables'
    sign: '?'
    hsmlab: It is generated, and each key has its own lifetime. The logs record two single keys instead of a pair.
    tests: [hsm-node/test/keys, test/jce/guide]
  - aws: C_OpenSession needs CKF_RW_SESSION
    topic: PKCS#11
    source: 'Known issues for the PKCS #11 library'
    sign: ≠
    hsmlab: Read-only sessions can be opened, as users report for Client SDK 5.5 and later. AWS's current clients allow them too. Neutral.
    tests: [pkcs11-server/test/sessions]
  - aws: The token reports the manufacturer CloudHSM, the model LS2 and the firmware version 10.23.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: The same.
    tests: [test/pkcs11/as-measured]
  - aws: The library has version 5.18, and the manufacturer CloudHSM.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: The same, and the description names hsmlab. With `--no-strict`, the manufacturer is hsmlab.
    tests: [test/pkcs11/probe]
  - aws: A generic secret does not support CKA_ENCRYPT, CKA_DECRYPT, CKA_WRAP and CKA_UNWRAP.
    topic: PKCS#11
    source: 'PKCS #11 library attributes tables'
    sign: '?'
    hsmlab: A template may have them as false, because d2si/sovereign-keys sends that to Client SDK 5.
    tests: [pkcs11-server/test/strict]
  - aws: Ed25519 key pairs are generated by CKM_EC_KEY_PAIR_GEN with the curve's OID, and have the type CKK_EC. FIPS mode refuses them.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: FIPS mode returns CKR_ATTRIBUTE_VALUE_INVALID.
    tests: [pkcs11-server/test/new-key-types]
  - aws: Tables define which attributes each template and operation allows. Violations return CKR_ATTRIBUTE_READ_ONLY, CKR_TEMPLATE_INCONSISTENT or CKR_ATTRIBUTE_TYPE_INVALID.
    topic: PKCS#11
    source: 'PKCS #11 library attributes tables; Interpreting PKCS #11 library error codes'
    sign: =
    hsmlab: The same tables, except as other rows say.
    tests: [pkcs11-server/test/keys]
  - aws: The tables allow CKA_TRUSTED in templates, although only an admin may set it. They do not mark CKA_CLOUDHSM_PARAMETER_SET as mandatory.
    topic: PKCS#11
    source: 'PKCS #11 library attributes tables; Modifying PKCS #11 library attributes'
    sign: '?'
    hsmlab: A template may have only CKA_TRUSTED false. An ML-DSA pair needs the parameter set in the public key's template.
    tests: [pkcs11-server/test/attribute-tables]
  - aws: Whether `key set-attribute` changes CKA_SENSITIVE. The two pages disagree.
    topic: PKCS#11
    source: 'Modifying PKCS #11 library attributes; Supported attributes for CloudHSM CLI'
    sign: '?'
    hsmlab: It never changes.
  - aws: Whether a new public key may have CKA_DERIVE true, as pkcs11-tool asks. The two pages disagree.
    topic: PKCS#11
    source: 'Modifying PKCS #11 library attributes; PKCS #11 library attributes tables'
    sign: '?'
    hsmlab: It may, as in the tables.
    tests: [pkcs11-server/test/derivation]
  - aws: CKA_EXTRACTABLE in the template of an RSA public key
    topic: PKCS#11
    source: "PKCS #11 library attributes tables; PSPDFKit's example for CloudHSM"
    sign: '?'
    hsmlab: It is refused, as in AWS's table. PSPDFKit's example sets it, and no measurement on AWS is known.
  - aws: A missing attribute returns "CKR_ATTRIBUTE_INCOMPLETE".
    topic: PKCS#11
    source: 'Interpreting PKCS #11 library error codes'
    sign: ≠
    hsmlab: It returns CKR_TEMPLATE_INCOMPLETE, because PKCS#11 defines no code with the other name. Neutral.
    tests: [pkcs11-server/test/keys]
  - aws: Unsupported sizes, exponents and curves
    topic: PKCS#11
    source: 'Supported key types for the PKCS #11 library; measured'
    sign: =
    hsmlab: CKR_ATTRIBUTE_VALUE_INVALID.
    tests: [domain/test/key/new-key, pkcs11-server/test/keys]
  - aws: If the template of an RSA private key contains CKA_MODULUS_BITS or CKA_PUBLIC_EXPONENT, the pair is generated, but the private key is unusable.
    topic: PKCS#11
    source: 'Known issues for the PKCS #11 library'
    sign: =
    hsmlab: The same.
    tests: [pkcs11-server/test/keys, domain/test/key]
  - aws: 'FIPS mode refuses ECDSA with a hash weaker than the curve: `Digest security strength (80) is weaker than the key security strength (128)`'
    topic: PKCS#11
    source: Known issues for all HSM instances; measured
    sign: =
    hsmlab: C_SignInit returns CKR_FUNCTION_FAILED. It is not known whether AWS fails in C_SignInit or in C_Sign.
    tests: [pkcs11-server/test/signatures]
  - aws: For AES-GCM, the program passes a buffer of 12 zero bytes. The HSM generates the IV and writes it into that buffer.
    topic: PKCS#11
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: =
    hsmlab: The same with `libhsmlab_pkcs11.so`, for C_Encrypt and C_WrapKey. Any other IV returns CKR_MECHANISM_PARAM_INVALID, as measured with Client SDK 5.18.
    tests: [pkcs11-server/test/p11-kit/parameters, pkcs11-server/test/wrapping]
  - aws: C_EncryptUpdate with AES-GCM returns CKR_MECHANISM_INVALID.
    topic: PKCS#11
    source: 'Known issues for the PKCS #11 library'
    sign: =
    hsmlab: The same.
    tests: [pkcs11-server/test/ciphers]
  - aws: The data of one call is limited to between 16,000 and 16,288 bytes, depending on the mechanism.
    topic: PKCS#11
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: =
    hsmlab: 'More data returns CKR_DATA_LEN_RANGE (AWS: unknown).'
    tests: [crypto/test/mechanisms]
  - aws: Data limits of the mechanisms that the table omits, and of multi-part operations
    topic: PKCS#11
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: '?'
    hsmlab: AES-CMAC takes 16,288 bytes, like the largest HMAC, and pure ML-DSA about 1 MB. The limit of a MAC covers all its parts together. AES-GCM takes 16,224 bytes of AAD. ECB, CTR, padded CBC and multi-part CBC have no such limit. Java has the same limits.
  - aws: Whether ML-DSA, and encryption with CKM_RSA_X_509, work in several parts. The page does not mark them as single-part.
    topic: PKCS#11
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: '?'
    hsmlab: No. The Update call returns CKR_MECHANISM_INVALID. Signing with CKM_RSA_X_509 works in several parts.
  - aws: Whether data to hash or sign has a limit. The known issues give 64 KB, and say that multi-part hashing is missing. The pages on mechanisms and operations say the opposite.
    topic: PKCS#11
    source: 'Known issues for all HSM instances; Known issues for the PKCS #11 library; Supported mechanisms for the PKCS #11 library'
    sign: '?'
    hsmlab: There is no such limit, also in Java and OpenSSL, and multi-part calls work. The known issues appear to describe older clients. One call carries at most 16 MiB.
    tests: [pkcs11-server/test/signatures]
  - aws: HMAC keys of more than 800 bytes can be created, but not used. The page on key types gives 800 bytes as the limit for creating them.
    topic: PKCS#11
    source: 'Known issues for all HSM instances; Supported key types for the PKCS #11 library'
    sign: '?'
    hsmlab: They cannot be created.
    tests: [domain/test/key/new-key]
  - aws: The code for encrypting or wrapping with a private key, or the reverse with a public key
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: CKR_KEY_TYPE_INCONSISTENT, or its variant for wrapping, in both modes. Java throws `KeyUsageException`, as a user reports for AWS's provider.
    tests: [pkcs11-server/test/strict, test/jce/guide]
  - aws: The client computes digests, including the hash of data that is to be signed.
    topic: PKCS#11
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: ≈
    hsmlab: The same for multi-part operations. A short single-part message is hashed by the HSM, in the same round trip. Neutral.
    tests: [pkcs11-server/test/signatures]
  - aws: Malformed messages between the library and the HSM
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: A body that cannot be decoded returns CKR_DEVICE_ERROR. A malformed frame closes the connection.
    tests: [pkcs11-server/test/p11-kit]
  - aws: C_CopyObject, C_GetObjectSize, C_InitToken, C_SetPIN and others are not supported.
    topic: PKCS#11
    source: Supported API operations
    sign: =
    hsmlab: 'They return CKR_FUNCTION_NOT_SUPPORTED (AWS: unknown).'
    tests: [pkcs11-server/test/p11-kit/serve]
  - aws: With `--enable-certificate-storage` certificates are objects. C_SetAttributeValue works for them only.
    topic: PKCS#11
    source: Enabling certificate storage; Certificate storage API operations
    sign: =
    hsmlab: It is also off by default.
    tests: [pkcs11-server/test/certificates, test/pkcs11]
  - aws: Which attributes of a certificate C_SetAttributeValue changes
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: The label, id, subject, issuer, serial number, both dates and CKA_PUBLIC_KEY_INFO. CKA_VALUE and the attributes with a fixed value return CKR_ATTRIBUTE_READ_ONLY.
    tests: [pkcs11-server/test/certificates]
  - aws: The code of a throttled C_GetAttributeValue on a certificate. One page gives CKR_DEVICE_ERROR, and the known issues say that 5.18 has corrected it.
    topic: PKCS#11
    source: 'Certificate storage API operations; Known issues for the PKCS #11 library'
    sign: '?'
    hsmlab: CKR_FUNCTION_FAILED, as for all throttled calls.
  - aws: C_CreateObject returns CKR_FUNCTION_FAILED for a certificate without certificate storage, and for an RSA private key of an unsupported size. It returns CKR_TEMPLATE_INCOMPLETE for a data object.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: The same.
    tests: [pkcs11-server/test/certificates, pkcs11-server/test/import]
  - aws: C_CreateObject imports a key from its attributes. An RSA key needs the modulus and both exponents, and the other components are optional.
    topic: PKCS#11
    source: 'PKCS #11 library attributes tables'
    sign: =
    hsmlab: 'Inconsistent components return CKR_ATTRIBUTE_VALUE_INVALID (AWS: unknown).'
    tests: [pkcs11-server/test/import]
  - aws: Outside FIPS mode, RSA private keys of 1,024 and 1,536 bits can be imported, unwrapped and used. Their public keys cannot be imported.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: 'The same, also for 1,280 and 1,792 bits (AWS: unknown).'
    tests: [test/pkcs11/strict]
  - aws: Ed25519 keys in C_CreateObject, ML-DSA keys in C_UnwrapKey
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: The rules for EC keys apply, because AWS's tables have no column for these keys.
    tests: [pkcs11-server/test/import]
  - aws: C_WrapKey when a program asks only for the length of the result
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: The HSM wraps the key, and returns the length. The next call wraps the key again.
    tests: [pkcs11-server/test/wrapping]
  - aws: C_DeriveKey templates need CKA_VALUE_LEN. CKA_SENSITIVE true is accepted. Only ECDH without a KDF refuses CKA_EXTRACTABLE false.
    topic: PKCS#11
    source: 'PKCS #11 library attributes tables; ECDH measured'
    sign: =
    hsmlab: The same, with CKR_ATTRIBUTE_VALUE_INVALID. CKA_SENSITIVE false gets that code too, as besu-hsm-plugin measured.
    tests: [pkcs11-server/test/derivation]
  - aws: Whether a secret from ECDH without a KDF can be wrapped. One attempt with CKM_AES_GCM got CKR_KEY_HANDLE_INVALID, for an unknown reason.
    topic: PKCS#11
    source: measured by besu-hsm-plugin
    sign: '?'
    hsmlab: It can.
    tests: [test/pkcs11/probe]
  - aws: CKA_VALUE_LEN in a template of C_UnwrapKey returns CKR_ATTRIBUTE_TYPE_INVALID.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: The same, for all secret keys.
    tests: [pkcs11-server/test/wrapping]
  - aws: C_GetAttributeValue does not return CKA_KEY_GEN_MECHANISM
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: It returns CKR_ATTRIBUTE_TYPE_INVALID, as for other unsupported attributes.
    tests: [pkcs11-server/test/keys]
  - aws: C_DeriveKey in a read-only session returns CKR_SESSION_READ_ONLY, even for a session key.
    topic: PKCS#11
    source: ECDH measured
    sign: =
    hsmlab: 'The same, also for the counter KDF (AWS: unknown).'
    tests: [pkcs11-server/test/derivation]
  - aws: CKA_ALLOWED_MECHANISMS in a template returns CKR_ATTRIBUTE_TYPE_INVALID.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: The same.
    tests: [pkcs11-server/test/keys]
  - aws: In FIPS mode, generating a secret of one byte fails with CKR_FUNCTION_FAILED, although C_GetMechanismInfo and the pages on key types allow that size.
    topic: PKCS#11
    source: measured
    sign: =
    hsmlab: The same, also in Java.
    tests: [domain/test/key/new-key]
  - aws: Error codes of C_WrapKey, C_UnwrapKey and C_DeriveKey
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: They follow PKCS#11 v2.40 §5.14. Any error in the contents of a wrapped key returns CKR_WRAPPED_KEY_INVALID.
    tests: [pkcs11-server/test/wrapping, pkcs11-server/test/derivation]
  - aws: Error codes for invalid padding
    topic: PKCS#11
    source: –
    sign: '?'
    hsmlab: 'Each operation has one code for all padding errors: CKR_ENCRYPTED_DATA_INVALID or CKR_SIGNATURE_INVALID.'
    tests: [crypto/test/rsa, adapter-node/test/openssl/wycheproof]
  - aws: C_FindObjects with a null buffer. One of AWS's samples makes this call with a maximum count of 2, and expects CKR_OK.
    topic: The library in a program
    source: "AWS's samples for the PKCS #11 library"
    sign: '?'
    hsmlab: That call returns CKR_OK and no objects. With any other maximum count it returns CKR_ARGUMENTS_BAD. In both cases the search stays active.
    tests: [pkcs11-module/test/module]
  - aws: A child process after a fork
    topic: The library in a program
    source: –
    sign: '?'
    hsmlab: The child gets its own connection, and C_Initialize returns CKR_OK. Using a session of the parent returns CKR_SESSION_HANDLE_INVALID.
    tests: [pkcs11-module/test/module]
  - aws: "`CLOUDHSM_CONFIG_FILENAME` selects a library's configuration file. The configure tools ignore it."
    topic: The library in a program
    source: measured with Client SDK 5.18
    sign: =
    hsmlab: The same, for [all five clients](docs/connect/settings.md#settings-and-logs). The measurement does not cover Java and the CLI.
    tests: [test/install/client-settings]
  - aws: A lost connection
    topic: The library in a program
    source: Lost connection to the cluster
    sign: ≈
    hsmlab: Calls return CKR_DEVICE_ERROR while hsmlab is unreachable. Afterwards, sessions, the login and handles of token keys work again, but session keys are lost. Neutral.
    tests: [pkcs11-module/test/module]
  - aws: Which call reports that an operation cannot start
    topic: The library in a program
    source: –
    sign: '?'
    hsmlab: C_SignInit and the other Init calls do. C_Sign reports it only if another program has changed the key since the last signature.
    tests: [pkcs11-module/test/module]
  - aws: The numbers of CloudHSM's vendor mechanisms
    topic: Cryptography
    source: "the header in the history of AWS's samples for the PKCS #11 library; C_GetMechanismList of client SDK 5.18, seen by users"
    sign: =
    hsmlab: The same (`packages/hsm/pkcs11/src/cloudhsm.ts`). The numbers for EdDSA and ML-DSA are matched to their names by key sizes and flags.
    tests: [crypto/test/mechanism-info]
  - aws: CKA_EC_POINT of an Ed25519 key holds its whole SubjectPublicKeyInfo
    topic: Cryptography
    source: client SDK 5.18, seen by users
    sign: =
    hsmlab: An import may also use the form in the PKCS#11 standard.
    tests: [pkcs11-server/test/import]
  - aws: C_GetMechanismList and C_GetMechanismInfo return the same results in both modes. CKM_AES_KEY_WRAP and …_PAD are listed, but refused. HMACs are listed for signing only.
    topic: Cryptography
    source: client SDK 5.18, seen by users
    sign: =
    hsmlab: The same.
    tests: [crypto/test/mechanism-info]
  - aws: The counter KDF is listed only as CKM_CLOUDHSM_SP800_108_COUNTER_KDF.
    topic: Cryptography
    source: client SDK 5.18, seen by users; AWS's sample `mechanism_info`
    sign: =
    hsmlab: 'The same. Calls also accept the number of PKCS#11 v3, 0x3ac (AWS: unknown).'
    tests: [crypto/test/mechanisms]
  - aws: Whether C_GetMechanismList has CKM_SHA224_RSA_PKCS, CKM_DES3_CBC and a few others. The only published list lacks them, but its tool also misses them in SoftHSM.
    topic: Cryptography
    source: the profiles of cakeys
    sign: '?'
    hsmlab: The list has every mechanism of the guide.
    tests: [crypto/test/mechanisms]
  - aws: Which key types an HMAC accepts. AWS's guide names none, but Java programs for CloudHSM and AWS's sample of the HMAC KDF use AES keys.
    topic: Cryptography
    source: "public programs for Client SDK 5; AWS's samples for the PKCS #11 library"
    sign: '?'
    hsmlab: Generic secrets and AES keys, in both Java and PKCS#11.
    tests: [crypto/src/contract/published-vectors]
  - aws: In FIPS mode, 3DES keys can decrypt, but cannot encrypt or be generated.
    topic: Cryptography
    source: Deprecation notifications; measured
    sign: =
    hsmlab: 'Key generation returns CKR_FUNCTION_FAILED, and encryption returns CKR_MECHANISM_INVALID (AWS: unknown).'
    tests: [crypto/test/mechanisms]
  - aws: FIPS mode allows ML-DSA since Client SDK 5.18. Older pages say that it does not.
    topic: Cryptography
    source: Known issues for all HSM instances
    sign: =
    hsmlab: The same.
    tests: [domain/test/key/new-key]
  - aws: With CKM_CLOUDHSM_AES_GCM, the HSM generates the IV and prepends it to the ciphertext. The caller cannot supply one.
    topic: Cryptography
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: =
    hsmlab: The same.
    tests: [crypto/src/contract/key-rules]
  - aws: AES key wrapping accepts either no IV or A6A6A6A6A6A6A6A6. The variant with zero padding accepts no IV at all.
    topic: Cryptography
    source: AES key wrapping in AWS CloudHSM
    sign: =
    hsmlab: The same.
    tests: [crypto/src/contract/key-rules]
  - aws: Error codes for keys that cannot be wrapped or unwrapped
    topic: Cryptography
    source: –
    sign: '?'
    hsmlab: Wrong sizes return CKR_KEY_SIZE_RANGE or CKR_WRAPPED_KEY_LEN_RANGE. Invalid contents, or a key type that differs from the template's, return CKR_WRAPPED_KEY_INVALID, always after the same amount of work.
    tests: [crypto/src/contract/key-rules]
  - aws: The counter KDF supports counters of 16 or 32 bits, and length fields of 8, 16, 32 or 64 bits. It derives one key.
    topic: Cryptography
    source: "AWS's samples for the PKCS #11 library"
    sign: =
    hsmlab: Other values return CKR_MECHANISM_PARAM_INVALID.
    tests: [crypto/src/contract/key-rules]
  - aws: AWS's header numbers the counter KDF's data types 1 to 3 (`CK_SP800_108_*`) and 4 to 8, where 4 is the counter. In PKCS#11 v3.0, 4 is a byte array.
    topic: Cryptography
    source: "the header in the history of AWS's samples for the PKCS #11 library"
    sign: =
    hsmlab: Both numberings work. hsmlab distinguishes them by the length of the parameter.
    tests: [pkcs11-module/test/contract/programs]
  - aws: ECDH uses the KDF of ANSI X9.63. Outside FIPS mode, or with `--enable-ecdh-without-kdf`, it can also return the raw shared secret.
    topic: Cryptography
    source: "Supported mechanisms for the PKCS #11 library; AWS's samples for the PKCS #11 library; measured"
    sign: =
    hsmlab: A key that is shorter than the raw secret takes its last bytes (PKCS#11 v2.40 §2.3.7).
    tests: [crypto/src/contract/published-key-vectors]
  - aws: Ed25519ph, and ML-DSA of a precomputed µ
    topic: Cryptography
    source: 'Supported mechanisms for the PKCS #11 library'
    sign: ≈
    hsmlab: The signatures are the same, but are computed in JavaScript, because Node offers neither variant. Each takes a few milliseconds, and does not block the event loop. Neutral.
    tests: [crypto/test/noble-vectors]
CloudHSM CLI and integrations:
  - aws: Options of `configure-pkcs11` and `configure-cli`
    source: Client SDK 5 configure tool
    sign: ≈
    hsmlab: '[The files](docs/connect/settings.md#settings-and-logs) and the options have the same names. `--help` marks the options that are stored but have no effect. The help has its own wording, and further options. `--disable-validate-key-at-init` has no effect, because Init calls are checked locally. Uncaught: extensions.'
    tests: [cloudhsm-cli/test/configure, test/install/client-tree]
  - aws: "`-a` is required. `--cluster-id` uses the Region of `--region`, the environment, the AWS profile or `us-east-1`, and AWS's usual credentials."
    source: AWS CloudHSM Client SDK 5 configuration parameters
    sign: ≈
    hsmlab: "`-a` is optional, as in AWS's examples. The Region is that of `--region`, `AWS_REGION`, `AWS_DEFAULT_REGION` or the instance. Profiles and instance metadata are not read. `--endpoint` and `--region` are accepted without `--cluster-id`. Uncaught: credentials."
    tests: [cloudhsm-cli/test/configure]
  - aws: '`configure-cli` refuses `-a` together with `--cluster-id`.'
    source: 'One user''s report on GitHub: "AWS CloudHSM 기반 KMS Custom Key Store 구성"'
    sign: ≠
    hsmlab: 'Both are accepted if the address belongs to that cluster. Uncaught: platform.'
  - aws: The OpenSSL engine and provider log to standard error by default. The other clients log to a file.
    source: Working with AWS CloudHSM client SDK logs
    sign: ≈
    hsmlab: "The same, but the OpenSSL libraries also write a file. [Logs](docs/connect/settings.md#settings-and-logs) have hsmlab's own format, and need a settings file. Uncaught: values."
    tests: [test/openssl/known-issues]
  - aws: Known issues of the configure tool with IMDSv2 in containers, and `Sequence number is outside of window` under high concurrency
    source: Known issues for all HSM instances
    sign: ≈
    hsmlab: "Neither error occurs. The configure tools do not read instance metadata, and AWS's current clients retry after the second error. Uncaught: platform."
  - aws: Encodings `reference-pem` and `cloudhsm-reference-pem` of `key generate-file`
    source: Export an asymmetric key with CloudHSM CLI
    sign: ≈
    hsmlab: 'The options are the same. AWS does not publish the file format, so hsmlab has its own. Generate your files again. Uncaught: platform.'
    tests: [cloudhsm-cli/test/cloudhsm/key-file, test/openssl]
  - aws: Encoding `ksp-key-reference` exists only on Windows, and writes to a default folder without `--path`.
    source: Export an asymmetric key with CloudHSM CLI
    sign: ≈
    hsmlab: "It works on every system, and needs `--path`. The files are in hsmlab's own format. The key storage provider does not read them: it opens keys by their labels. Uncaught: platform."
    tests: [cloudhsm-cli/test/cloudhsm/key-guide]
  - aws: '`key list --verbose` prints `inconsistent` for an attribute or share that differs between HSMs. `key replicate` refuses that key until a user repairs it.'
    source: Client SDK 5 key replicate failures
    sign: ≈
    hsmlab: "hsmlab's HSMs synchronize attributes and shares within a second, so both commands use the values of one HSM. A key that is missing on an HSM is `inconsistent`, and is refused with AWS's message. Uncaught: waits."
    tests: [cloudhsm-cli/test/cloudhsm/replicate]
  - aws: '`key-length-bytes` of a private RSA key varies by a few bytes, such as 1217 or 1219 for 2048 bits.'
    source: Filter keys using CloudHSM CLI
    sign: ≈
    hsmlab: 'It is always the smallest size of the PKCS#8 form. Uncaught: values.'
    tests: [cloudhsm-cli/test/cloudhsm/key-commands]
  - aws: '`private`, `curve`, `modulus-size-bits`, `public-exponent` and `mldsa-algorithm` are settable at key creation.'
    source: Supported attributes for CloudHSM CLI
    sign: ≈
    hsmlab: '`private=false` affects only public keys. The others must agree with the option of the same name, which is still required. Uncaught: values.'
    tests: [cloudhsm-cli/test/cloudhsm/key-guide]
  - aws: The OpenSSL Dynamic Engine `cloudhsm` generates RSA keys, and signs with RSA and EC keys that a PEM file refers to. Other keys are handled in software.
    source: OpenSSL Dynamic Engine; Known issues for the OpenSSL Dynamic Engine
    sign: ≠
    hsmlab: "The same, but all RSA sizes and curves of the HSMs work, where AWS lists three of each. AWS's engine fails with OpenSSL's FIPS provider, which was not tried here. AWS does not say that other sizes and curves fail. Uncaught: platform."
    tests: [test/openssl/engine]
  - aws: The OpenSSL Provider needs hsm2m.medium, and a digest option for RSA and EC keys. Before OpenSSL 3.5, ML-DSA fails with "unsupported algorithm".
    source: Install the OpenSSL Provider; SSL/TLS offload with OpenSSL Provider; Known issues for the OpenSSL Provider
    sign: ≈
    hsmlab: "It also works with hsm1.medium, which needs an option of hsmlab, and with OpenSSL's default digest. An older OpenSSL fails on an ML-DSA key file with `Could not read private key` and `unsupported`. Uncaught: extensions, platform."
    tests: [test/install/guide-procedures.long]
  - aws: '`openssl list -providers -provider cloudhsm` checks that the provider can connect to the cluster.'
    source: Bootstrap OpenSSL Provider
    sign: ≈
    hsmlab: 'The command connects without a login. The provider does not load unless an HSM answers; on another host, it is listed as inactive. If hsmlab itself cannot be reached, the provider prints the cause, and is listed as active. Rule: `start-without-hsm`. Uncaught: network.'
    tests: [test/openssl/known-issues]
  - aws: The crypto policies of RHEL and Amazon Linux refuse SHA-1, or ML-DSA in TLS. Old systems cannot load the engine, or verify secp256k1 signatures.
    source: 'Known issues for the OpenSSL Dynamic Engine, the OpenSSL Provider and the PKCS #11 library'
    sign: ≈
    hsmlab: "hsmlab does not simulate an operating system's policies, and these systems were not tried. The engine needs OpenSSL 1.1.1 or 3. The PKCS#11 module verifies secp256k1 signatures in the HSMs. Uncaught: platform."
  - aws: 'Key storage provider for Windows: SignTool, Windows Server as a certificate authority'
    source: Integrate third-party applications
    sign: ≈
    hsmlab: '[The provider](docs/recipes/windows-ksp.md#differences-from-aws) has no SDK3 compatibility mode. Its page says which parts are untested. Uncaught: platform.'
    tests: [test/windows/ksp]
  - aws: With the JCE provider, keytool, jarsigner and TLS servers use `-storetype CLOUDHSM`, and keep certificates in a file.
    source: Java Keytool and Jarsigner
    sign: ≈
    hsmlab: "The same. The jar is hsmlab's own, for OpenJDK 17 and newer. keytool's keys are extractable, but they sign in the HSMs unless clear key extraction is enabled. Uncaught: platform."
    tests: [test/jce/jce.long]
  - aws: Whether a wrong key password fails. One page says that it protects the reference in the key store file. The other passes `getKey` straight to the HSM, with a null password.
    source: SSL/TLS offload on Linux using Tomcat with JSSE; KeyStore Java class
    sign: '?'
    hsmlab: 'Key passwords are ignored, and only the store password protects the file. Use the same value for both. Uncaught: platform.'
  - aws: The JCE package installs `java/cloudhsm-VERSION.jar` and `bin/jce-info`.
    source: Install the JCE provider
    sign: ≠
    hsmlab: "The jar is `cloudhsm-jce-VERSION.jar`, the name that AWS's samples use. There is no `jce-info`. Uncaught: platform."
    tests: [test/install/client-tree]
  - aws: 'JCE provider: algorithms, attributes, logins and exceptions'
    source: Supported mechanisms for Client SDK 5 (JCE)
    sign: ≈
    hsmlab: "The jar has the algorithms, classes and methods that AWS's guide names, except `CloudHsmKeyStore` and the `Cavium` classes of Client SDK 3. The guide gives no package for `CloudHsmEdDSAPublicKey`, the three similar key types and `CloudHsmProviderConfigBuilder`. Here they are interfaces, so a program that names them must be compiled with this jar. Uncaught: platform."
    tests: [test/jce/guide, test/jce/jce.long]
  - aws: 'JCE provider: `withClusterType` and `type` in the settings file select `hsm2m` or `hsm1`.'
    source: Configure the CloudHsmProvider class using code
    sign: ≈
    hsmlab: 'The value is ignored, so every type works with every cluster. Uncaught: platform.'
  - aws: "JCE provider: `getCreationDate` returns an entry's creation date, or else the start of its certificate's validity. `isKeyEntry` searches the HSMs."
    source: KeyStore Java class
    sign: ≈
    hsmlab: 'Creation dates are not stored. A key without a certificate has the time at which the program created the `KeyStore`. `isKeyEntry` is false for a label that several keys share, because `getKey` refuses that label. Uncaught: values.'
  - aws: Storing keys and certificates in the HSMs through the JDK's SunPKCS11
    source: –
    sign: ≈
    hsmlab: 'It works after `configure-pkcs11 --enable-certificate-storage --enable-copy-object`. CloudHSM does not have the second option. Uncaught: extensions.'
    tests: [test/pkcs11/keytool.long]
  - aws: '`--client-cert-hsm-tls-file` and `--client-key-hsm-tls-file` must be given together.'
    source: AWS CloudHSM Client SDK 5 configuration parameters
    sign: =
    hsmlab: 'A tool that finds the data folder refuses one option alone, and a program with only one of the files does not start. Rule: `half-client-certificate`.'
    tests: [client-proxy/test/client-proxy, test/admission/simulated-address]
  - aws: In FIPS mode, `crypto sign ecdsa` refuses a hash that is weaker than the curve, until `configure-cli --enable-ecdsa-with-weak-hash-function`.
    source: Known issues for all HSM instances
    sign: =
    hsmlab: "The same, with the message from AWS's client log. Rule: `weak-ecdsa-hash`."
    tests: [cloudhsm-cli/test/cloudhsm/crypto]
  - aws: With `--data-type digest`, the data for `rsa-pkcs` is a DER DigestInfo.
    source: Generate a signature with the RSA-PKCS mechanism in CloudHSM CLI
    sign: =
    hsmlab: "A bare hash is refused, with hsmlab's own message. Rule: `bare-rsa-digest`."
    tests: [cloudhsm-cli/test/cloudhsm/crypto]
  - aws: '`user replicate` from hsm2m.medium to hsm1.medium is not possible'
    source: Client SDK 5 user replicate failures
    sign: =
    hsmlab: "It fails with AWS's message. Rule: `user-downgrade`."
    tests: [test/clusters/clones]
  - aws: '`key replicate` fails with `Key replicate failed on N of M connections` if the destination has the reference with other attributes or users.'
    source: Client SDK 5 key replicate failures
    sign: =
    hsmlab: 'Every difference fails. With the rule off, an outdated version is updated. Rule: `replicate-changed-key`.'
    tests: [hsm-node/test/client/clone-clusters]
  - aws: '`key list` and every command with a key filter need a login. `key generate-file` needs a crypto user.'
    source: Filter keys using CloudHSM CLI; Export an asymmetric key with CloudHSM CLI
    sign: =
    hsmlab: "The same (AWS's messages: unknown). Rule: `cli-login`."
    tests: [client/test/cli-socket]
  - aws: '`sensitive` is settable at the creation of a private key, and is true for AES, RSA and EC keys.'
    source: Supported attributes for CloudHSM CLI
    sign: =
    hsmlab: '`sensitive=false` is refused for all secret and private keys except ML-DSA. With the rule off, it is refused only for a generated RSA or EC private key. Rule: `non-sensitive-key`.'
    tests: [cloudhsm-cli/test/cloudhsm/key-guide]
  - aws: The OpenSSL engine fails with a division by zero when it encrypts or decrypts with OAEP and a key of the HSMs.
    source: Known issues for the OpenSSL Dynamic Engine
    sign: =
    hsmlab: 'It fails with `div by zero`, in an error of the engine. The engine recognizes only OAEP without a label. With the rule off, OAEP works except through `RSA_private_decrypt`. Rule: `engine-oaep`.'
    tests: [test/openssl/known-issues]
  - aws: The OpenSSL Provider `cloudhsm` signs with RSA, EC, Ed25519 and ML-DSA keys. It needs OpenSSL 3.2 or newer. Its list of key types also names RSA encryption.
    source: OpenSSL Provider; Supported key types for OpenSSL Provider
    sign: ≈
    hsmlab: 'The same signatures, on all curves of the HSMs. ML-DSA needs OpenSSL 3.5, and works in FIPS mode, where older pages say that it does not. The provider does not decrypt, so TLS needs an ECDHE or DHE cipher. With the rule off, it also works in OpenSSL 3.0 and 3.1. Rule: `provider-openssl`.'
    tests: [test/openssl/known-issues]
  - aws: In FIPS mode, the OpenSSL libraries refuse ECDSA with a hash weaker than the curve, so TLS 1.0 and 1.1 fail with EC keys. Their lists of mechanisms still name SHA-1.
    source: Known issues for the OpenSSL Dynamic Engine; Known issues for all HSM instances
    sign: =
    hsmlab: "They refuse with the message from AWS's client log, until their configure tool gets `--enable-ecdsa-with-weak-hash-function`. This applies to libraries with a settings file, such as those of an installed client. Rule: `weak-ecdsa-hash`."
    tests: [test/openssl/known-issues]
  - aws: With nginx and Apache httpd, an HSM computes the signature of each full handshake, and the server does the rest.
    source: How SSL/TLS offload with AWS CloudHSM works
    sign: ≈
    hsmlab: "The same. A handshake fails if its HSM is lost while it signs. AWS's tutorials allow 1,000 nginx workers, whereas hsmlab applies the quota of 900 connections. Their sample keys show `encrypt` and `decrypt` true, which are not the documented defaults. Rule: `failover`, `connection-quota`."
    tests: [test/pkcs11/pkcs11-web-servers.long, test/admission/admission]
  - aws: 'JCE provider: AES-GCM encrypts at most 16,000 bytes.'
    source: Known issues for the JCE SDK
    sign: =
    hsmlab: 'More bytes throw `IllegalBlockSizeException` (AWS: unknown). With the rule off, the limit is 16,224 bytes, as in PKCS#11. Rule: `long-gcm-message`.'
    tests: [test/jce/guide]
  - aws: 'JCE provider: `AES/CBC/NoPadding` does not unwrap with an IV of zeros.'
    source: Known issues for hsm2m.medium
    sign: =
    hsmlab: 'It throws `InvalidKeyException` (AWS: unknown), on both HSM types. Rule: `zero-iv-unwrap`.'
    tests: [test/jce/guide]
  - aws: 'JCE provider: `setCertificateEntry` and `setKeyEntry` throw if the alias exists.'
    source: KeyStore Java class
    sign: ≈
    hsmlab: "The same, but `setKeyEntry` accepts the alias's own key, because keytool imports a signed certificate in that way. Rule: `certificate-alias`."
    tests: [test/jce/guide]
  - aws: 'JCE provider: a process has one default instance. After a lost connection, only an implicit login is repeated.'
    source: JCE provider for AWS CloudHSM Client SDK 5
    sign: =
    hsmlab: 'A second default instance is refused, and an explicit login is not repeated. Rule: `second-provider`, `explicit-login`.'
    tests: [test/jce/jce.long, test/faults/strict]
  - aws: An unconfigured client reports `Config key hostname has invalid value %%HSM_IP_ADDRESS%%`. Each client has its own configure tool.
    source: Connect the client SDK to the AWS CloudHSM cluster; client SDK 5, seen by users
    sign: ≈
    hsmlab: 'It [fails once its installation was configured](docs/connect/settings.md#when-a-program-cannot-start). Until then, with `HSMLAB_DATA` or under Compose, it gets the default cluster. Rule: `client-address`.'
    tests: [test/install/configured-image, test/install/client-network]
  - aws: CloudHSM CLI refuses `token=true` among the attributes of a new key
    source: one report of CLI 5.17, in Gyuho-Song/aws-cloudhsm-benchmark
    sign: ≠
    hsmlab: 'It is accepted. With `--strict`, `token=true` and `token=false` are both refused, with the reported message. Lenient: `token-attribute`.'
    tests: [test/faults/strict]
  - aws: 'JCE provider: the client certificate of a provider that is configured in code'
    source: –
    sign: '?'
    hsmlab: "hsmlab's own `withClientCertPath` and `withClientKeyPath` set it, and `cloudhsm-jce.cfg` does not apply. With `--strict`, such a provider does not start, because AWS documents no such methods. Lenient: `certificate-in-code`."
    tests: [test/jce/clusters, client-proxy/test/client-proxy]
  - aws: Filter `attr.key-length-bytes`
    source: Filter keys using CloudHSM CLI
    sign: ≠
    hsmlab: The filter matches only secret keys. For other keys, AWS reports the size of the stored object, which hsmlab cannot reproduce. Stricter.
    tests: [cloudhsm-cli/test/cloudhsm/key-commands]
  - aws: A label has at most 127 characters. The page of `key import pem` says 126.
    source: Generate a symmetric AES key with CloudHSM CLI
    sign: ≈
    hsmlab: Every label has at most 127 bytes of UTF-8. Stricter.
    tests: [domain/test/key/new-key]
  - aws: A generic secret has 1 to 800 bytes, but a measured hsm2m.medium refuses one byte.
    source: Generate a symmetric Generic Secret key with CloudHSM CLI; measured with Client SDK 5.18
    sign: ≈
    hsmlab: hsmlab follows the measurement. Stricter.
    tests: [domain/test/key/new-key]
  - aws: 'JCE provider: by default, every secret key and pair may encrypt, decrypt, wrap and unwrap.'
    source: Supported Java key attributes
    sign: ≈
    hsmlab: These attributes are true only for AES, DESede and RSA keys, because no mechanism uses them on other keys. Generic secrets and ML-DSA keys refuse them, as do imported EC keys. Stricter.
    tests: [test/jce/jce.long]
  - aws: 'JCE provider: `LOCAL`, `SIZE` and `MLDSA_ALGORITHM` are among the attributes that a program can set.'
    source: Supported Java key attributes
    sign: ≈
    hsmlab: '`LOCAL` works only in searches, because it is read-only in PKCS#11. An EC pair needs `EC_PARAMS` instead of `SIZE`. `MLDSA_ALGORITHM` takes the enum `MldsaAlgorithm`, not a name such as `ML-DSA-44`. `EXTRACTABLE` true is refused for a public key. Stricter.'
  - aws: 'JCE provider: a program can request the attributes of an existing key, each with one request to an HSM.'
    source: HSM throttling; Supported Java key attributes
    sign: ≠
    hsmlab: Key objects have no method for that, because these pages name none. `KeyAttributesMap.get` returns only the values that the program has put. Search with `KeyStoreWithAttributes`, or use `cloudhsm-cli key list`. Stricter.
  - aws: 'JCE provider: `AES/CBC/NoPadding` unwraps keys'
    source: Supported mechanisms for Client SDK 5 (JCE)
    sign: ≠
    hsmlab: It unwraps only secret keys. The provider decrypts and then imports the key, so the unwrapping key also needs `DECRYPT`. Stricter.
    tests: [test/jce/jce.long]
  - aws: The CLI has an interactive and a single-command mode, reads `CLOUDHSM_ROLE` and `CLOUDHSM_PIN`, and prints JSON with `error_code` and `data`.
    topic: CloudHSM CLI
    source: Command modes in CloudHSM CLI
    sign: =
    hsmlab: The same.
    tests: [cloudhsm-cli/test/cloudhsm]
  - aws: The exit status of a failed command
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: 1, or 2 for a syntax error.
    tests: [cloudhsm-cli/test/cloudhsm/single-command]
  - aws: Quotes and backslashes in `cloudhsm-cli interactive`
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: They work as in a POSIX shell.
    tests: [cloudhsm-cli/test/cloudhsm/parse]
  - aws: How an empty `id` is printed
    topic: CloudHSM CLI
    source: conflicting samples
    sign: '?'
    hsmlab: '`0x`.'
    tests: [cloudhsm-cli/test/cloudhsm/key-commands]
  - aws: A new key is extractable by default. A new key pair cannot sign unless `sign=true` is given. RSA pairs need `--public-exponent`.
    topic: CloudHSM CLI
    source: Key attributes for CloudHSM CLI; measured
    sign: =
    hsmlab: The same.
    tests: [test/pkcs11/as-measured]
  - aws: '`Attribute extractable cannot be set to the value true by the user for this operation`'
    topic: CloudHSM CLI
    source: measured
    sign: =
    hsmlab: 'The same message. It is also used for modifiable and wrap-with-trusted (AWS: unknown).'
    tests: [test/pkcs11/as-measured]
  - aws: '`cluster-coverage` is `full` when all reachable HSMs have the key. Unreachable HSMs do not count.'
    topic: CloudHSM CLI
    source: measured
    sign: =
    hsmlab: The same.
    tests: [test/pkcs11/as-measured]
  - aws: '`--log-rotation` takes `daily` or `weekly` on one page, and `never`, `hourly` or `daily` in the printed help.'
    topic: CloudHSM CLI
    source: AWS CloudHSM Client SDK 5 configuration parameters; AWS CloudHSM Client SDK 5 configuration syntax
    sign: '?'
    hsmlab: The values of the help.
    tests: [cloudhsm-cli/test/configure]
  - aws: '`-a` "adds" an address, and `--hsm-ca-cert` names a "directory", although its default and the examples name a file.'
    topic: CloudHSM CLI
    source: AWS CloudHSM Client SDK 5 configuration parameters
    sign: '?'
    hsmlab: "`-a` replaces the cluster's addresses, so give them all in one command. `--hsm-ca-cert` names the certificate's file."
    tests: [cloudhsm-cli/test/configure]
  - aws: '`add-cluster` with a cluster that is configured, and `remove-cluster` with one that is not'
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: Both fail. A cluster id must match the API's pattern, which the guide's placeholder `cluster-1234567` does not.
  - aws: '`key wrap` and `key unwrap` have eight methods, each with its options. Some output members are spelled with hyphens, and others with underscores.'
    topic: CloudHSM CLI
    source: The key wrap command in CloudHSM CLI
    sign: =
    hsmlab: RSA-PKCS works only in NON_FIPS mode.
    tests: [cloudhsm-cli/test/cloudhsm/key-wrap, test/cloudhsm-cli/key-transport]
  - aws: Whether `key wrap --path` prints the wrapped key too
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: Yes.
    tests: [test/cloudhsm-cli/key-transport]
  - aws: The size of the AES key that `rsa-aes` uses
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: 256 bits. Unwrapping accepts any size.
    tests: [cloudhsm-cli/test/cloudhsm/key-wrap]
  - aws: The values of `--tag-length-bits`. The pages name none, and their examples use 64.
    topic: CloudHSM CLI
    source: Wrap a key with AES-GCM using CloudHSM CLI
    sign: '?'
    hsmlab: 32, 64, 96, 104, 112, 120 and 128, as in NIST SP 800-38D.
  - aws: '`crypto sign` and `crypto verify` have six methods. The input is a file or base64, and is either the data or its digest.'
    topic: CloudHSM CLI
    source: The crypto sign category in CloudHSM CLI
    sign: =
    hsmlab: The tool computes the hash, so files have no size limit, except 16,000 bytes for `ed25519`, as on AWS.
    tests: [cloudhsm-cli/test/cloudhsm/crypto, test/cloudhsm-cli/key-transport]
  - aws: The format of the file that `--signature-path` names
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: It contains the signature in binary form. A file with the base64 text of `crypto sign` fails the verification.
  - aws: The longest message for `crypto sign ml-dsa` and `crypto verify ml-dsa`
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: 512 KiB. Use `external-mu` for longer messages.
  - aws: Whether FIPS mode imports an Ed25519 public key
    topic: CloudHSM CLI
    source: Supported attributes for CloudHSM CLI
    sign: '?'
    hsmlab: Yes, but `crypto verify` refuses the key, as the pages on Ed25519 say.
  - aws: '`cluster hsm-info` of hsm2m.medium'
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: 'It reports model LS2 and firmware 10.23, as users report for PKCS #11 tokens. Unpublished version and build numbers are 0.'
    tests: [hsm-node/test/hardware]
  - aws: '`key replicate` and `user replicate` work between cloned clusters, and read `DESTINATION_CLOUDHSM_ROLE` and `DESTINATION_CLOUDHSM_PIN`.'
    topic: CloudHSM CLI
    source: Replicate a key with CloudHSM CLI
    sign: =
    hsmlab: A replicated key keeps its reference.
    tests: [hsm-node/test/client/clone-clusters, test/clusters/clones]
  - aws: The output of `key replicate` for an admin, who cannot read the attributes of a secret or private key
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: It has only the reference and the label, as in `key list`.
    tests: [test/clusters/clones]
  - aws: Replicating a key that was deleted in the destination cluster
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: The key exists in the destination afterwards.
    tests: [hsm-node/test/client/clone-clusters]
  - aws: Replicating a user who exists in the destination cluster with the same attributes
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: The user gets the password from the source cluster, so the command can be repeated.
    tests: [hsm-node/test/client/clone-clusters]
  - aws: The format of `ec-point`
    topic: CloudHSM CLI
    source: conflicting samples
    sign: '?'
    hsmlab: A DER OCTET STRING, as in the newer samples.
    tests: [cloudhsm-cli/test/cloudhsm/key-commands]
  - aws: How `curve` is printed for `secp256r1` and `prime256v1`, which are the same curve
    topic: CloudHSM CLI
    source: –
    sign: '?'
    hsmlab: '`prime256v1`. A filter accepts both names.'
  - aws: The order of `shared-users`
    topic: CloudHSM CLI
    source: the samples have no evident order
    sign: '?'
    hsmlab: The users are sorted by name.
  - aws: The largest `--modulus-size-bits`. The CLI's pages give only the minimum of 2048.
    topic: CloudHSM CLI
    source: Generate an asymmetric RSA key pair with CloudHSM CLI
    sign: '?'
    hsmlab: '4096, in steps of 256 bits, as for the PKCS #11 library.'
  - aws: 'Whether a usage flag may be true on a key that cannot have that use. Notes give `sign=true` as an example for public keys, which the PKCS #11 tables forbid.'
    topic: CloudHSM CLI
    source: conflicting pages
    sign: '?'
    hsmlab: 'It is refused: sign, decrypt and unwrap for public keys; verify, encrypt and wrap for private keys; wrap and unwrap for generic secrets. ML-DSA keys can only sign or verify.'
    tests: [domain/test/key/new-key]
  - aws: Whether `--filter` of `key generate-file` and `key set-attribute`, and `--iv` of `key unwrap aes-gcm`, are required
    topic: CloudHSM CLI
    source: usage lines conflict with the notes on arguments
    sign: '?'
    hsmlab: They are required, as in the usage lines.
  - aws: Whether `key unwrap` imports public keys, as the page of `crypto verify rsa-pkcs-pss` says
    topic: CloudHSM CLI
    source: conflicting pages
    sign: '?'
    hsmlab: No. `--key-type-class` has the five values of the pages on `key unwrap`.
  - aws: Layout of the help
    topic: CloudHSM CLI
    source: help texts in the CloudHSM CLI reference
    sign: ≈
    hsmlab: The layout, options and values are the same. The descriptions are hsmlab's own, and the order of options may differ. A usage line always has `[OPTIONS]`, and its placeholders may be spelled differently. Neutral.
    tests: [cloudhsm-cli/test/cloudhsm/parse]
  - aws: Lines that end with a backslash, as in the examples
    topic: CloudHSM CLI
    source: CloudHSM CLI reference
    sign: '?'
    hsmlab: The command continues on the next line.
    tests: [test/cloudhsm-cli/key-walk-through]
  - aws: Whether the OpenSSL engine generates EC keys in the HSMs. The known issues say that it does, and the page on key types refers to CloudHSM CLI.
    topic: Integrations
    source: Known issues for the OpenSSL Dynamic Engine; Supported key types for OpenSSL Dynamic Engine
    sign: '?'
    hsmlab: No. OpenSSL generates them in software, and the `openssl` command prints a warning. Use `cloudhsm-cli`.
    tests: [test/openssl/known-issues]
  - aws: Whether the OpenSSL Provider encrypts or agrees on keys. The introduction to its mechanisms says so, but the list has only signatures.
    topic: Integrations
    source: OpenSSL Provider Supported Mechanisms
    sign: '?'
    hsmlab: No. Encryption and ECDH with a key file fail with `The provider only signs`. OpenSSL's default provider does symmetric encryption, the key exchange of TLS and key generation in software.
    tests: [test/openssl/provider]
  - aws: Whether the OpenSSL libraries refuse hashes other than SHA-1 and SHA-2
    topic: Integrations
    source: –
    sign: '?'
    hsmlab: The provider refuses them for RSA keys. ECDSA, and RSA through the engine, also work with MD5 and SHA-3.
  - aws: The format of the key files that AWS's OpenSSL libraries read
    topic: Integrations
    source: Export an asymmetric key with CloudHSM CLI
    sign: '?'
    hsmlab: A file contains a block in hsmlab's own format for the provider, and a block in the form of an ordinary private key for the engine.
    tests: [test/openssl]
  - aws: jarsigner signs with ML-DSA keys on JDK 26 or later.
    topic: Integrations
    source: Sign a JAR file
    sign: '?'
    hsmlab: The jar has the signature algorithms, but JDK 26 was not tried.
  - aws: Whether an ML-DSA `KeyPairGenerator` accepts a `NamedParameterSpec`
    topic: Integrations
    source: –
    sign: '?'
    hsmlab: No. It needs a `KeyPairAttributesMap` with `MLDSA_ALGORITHM`.
  - aws: Whether keytool and jarsigner support ECDSA keys. The known issues say that they do not, and the pages on jarsigner and Tomcat use such keys.
    topic: Integrations
    source: Known issues for Java Keytool and Jarsigner; Sign a JAR file
    sign: '?'
    hsmlab: They do. keytool's `-providerclass` and related options, which may cause errors on AWS, are not refused.
    tests: [test/jce/jce.long]
  - aws: 'JCE provider: other key sizes than the listed ones, and the names of curves'
    topic: Integrations
    source: Supported key types for JCE provider
    sign: '?'
    hsmlab: The size of an AES key or generic secret is rounded down to whole bytes before it is checked. A DESede key always has 192 bits. `ECGenParameterSpec` takes `secp256r1` and the like, but not `P-256` or `prime256v1`. `EcParams` has no constants for secp224r1 and Ed25519, but their encoded OIDs work.
  - aws: 'JCE provider: whether `ML-DSA-65` and the like refuse a key of another parameter set'
    topic: Integrations
    source: –
    sign: '?'
    hsmlab: No. The key's parameter set applies.
  - aws: 'JCE provider: `KeyAgreement.generateSecret()` without an algorithm is listed as a way to complete a key agreement.'
    topic: Integrations
    source: Known issues for the JCE SDK
    sign: '?'
    hsmlab: With a KDF, it throws `UnsupportedOperationException`, because the secret stays in the HSMs. Use `generateSecret("AES")`.
  - aws: 'JCE provider: with clear key extraction, the format of an RSA private key is given as X.509, and that of an ML-DSA private key as "N/A".'
    topic: Integrations
    source: Allow the JCE provider to extract private key secrets
    sign: '?'
    hsmlab: Both are PKCS#8. X.509 has no format for private keys.
    tests: [test/jce/jce.long]
  - aws: 'JCE provider: the use of a key object after `logout()`'
    topic: Integrations
    source: AWS's sample `LoginRunner`
    sign: '?'
    hsmlab: It throws `AuthenticationException`. After the next login, token keys work again.
    tests: [test/jce/guide]
  - aws: 'JCE provider: multi-part AES-GCM encryption is not supported.'
    topic: Integrations
    source: Known issues for the JCE SDK
    sign: '?'
    hsmlab: The page does not say what `Cipher.update` does. Here it collects the data and returns no bytes, and `doFinal` encrypts all of it in one call.
  - aws: 'JCE provider: how many bytes `Cipher.update` returns in the modes ECB, CBC and CTR'
    topic: Integrations
    source: –
    sign: '?'
    hsmlab: All whole blocks, so a `CipherInputStream` makes a call for each 512 bytes. `readAllBytes` and `Files.copy` wait for the end anyway, and get calls of 16,000 bytes.
  - aws: 'JCE provider of Client SDK 3: keys of other providers are imported implicitly, and fill the HSMs.'
    topic: Integrations
    source: Known issues for the JCE SDK
    sign: '?'
    hsmlab: A public key is imported only during a verification, and HMAC runs in software. Other operations refuse such keys with `InvalidKeyException`.
    tests: [test/jce/jce]
  - aws: 'JCE provider: AES-GCM ignores a given IV when it encrypts'
    topic: Integrations
    source: Supported mechanisms for Client SDK 5 (JCE)
    sign: =
    hsmlab: The log says so once.
    tests: [test/jce/jce]
  - aws: "JCE provider: a key store's file is a PKCS#12 file"
    topic: Integrations
    source: KeyStore Java class
    sign: ≈
    hsmlab: Java can read and copy every entry. Before Java 24, an ML-DSA key appears as a secret key entry. Neutral.
    tests: [test/jce/jce]
  - aws: 'JCE provider: each `CloudHsmProviderConfig` connects to the cluster of its servers'
    topic: Integrations
    source: Connect to multiple AWS CloudHSM clusters
    sign: =
    hsmlab: With the address of hsmlab's listener, [the identifier or the CA](docs/recipes/cloudhsm-java.md#configure-a-provider-in-code) selects the cluster.
    tests: [test/jce/clusters]
  - aws: "Oracle Database: `CKA_MODIFIABLE` false in the master key's template is accepted; there are no data objects"
    topic: Integrations
    source: 'PKCS #11 library attributes tables; Known issues for integrating third-party applications; measured'
    sign: =
    hsmlab: The same.
    tests: [test/pkcs11/oracle-tde.long]
KMS:
  - aws: A ciphertext identifies its key, and is bound to the encryption context.
    source: Encryption context
    sign: ≈
    hsmlab: "The same, but in [hsmlab's own format](docs/audit/formats.md), which AWS cannot decrypt. Uncaught: values."
    tests: [aws-kms/test/ciphertext]
  - aws: Keys are rotated on a schedule or on demand. Old key material can still decrypt.
    source: Rotate AWS KMS keys
    sign: ≠
    hsmlab: 'A rotation on demand completes immediately, so there is no `OnDemandRotationStartDate`. Uncaught: waits.'
    tests: [test/kms/due-work, aws-kms/test/aws-suite/material]
  - aws: A new or changed key, alias or grant may not be visible at once
    source: AWS KMS eventual consistency
    sign: ≈
    hsmlab: 'Changes are visible immediately. [`chaos aws --stale`](docs/chaos/call-faults.md#stale-changes) delays them, and also changes to IAM roles. Uncaught: waits.'
    tests: [test/calls/aws-calls]
  - aws: Connecting a key store takes up to 20 minutes.
    source: Connect and disconnect an AWS CloudHSM key store
    sign: ≠
    hsmlab: 'It takes less than a second. Uncaught: waits.'
    tests: [test/kms/key-stores]
  - aws: The principals of a key policy must exist
    source: AWS Emulator Evaluation Suite
    sign: ≈
    hsmlab: "With `--iam`, users and roles of the caller's account must exist. Rule: `policy-principal`."
    tests: [aws-kms/test/aws-suite/access]
  - aws: A malformed grant token is refused.
    source: Grant tokens
    sign: =
    hsmlab: 'It returns InvalidGrantTokenException. Rule: `grant-token`.'
    tests: [test/kms/access, test/aws-api/strict]
  - aws: A new replica is `Creating` for a few seconds
    source: ReplicateKey, API Reference
    sign: ≠
    hsmlab: 'It is `Creating` only in the response of ReplicateKey. With `--strict`, it stays in that state for 5 s. Lenient: `new-replica`.'
    tests: [aws-kms/test/new-replica, test/aws-api/strict]
  - aws: For some minutes, a new grant works only together with its grant token.
    source: Grant tokens
    sign: ≠
    hsmlab: 'A grant takes effect immediately. With `--strict`, a new grant needs its token for 5 s, or for five minutes with `--time-scale real`. Lenient: `new-grant`.'
    tests: [test/kms/access, test/aws-api/strict]
  - aws: A key store allows 1,800 requests a second, and other operations have their own quotas.
    source: Request quotas
    sign: ≠
    hsmlab: 'Requests are not limited, but you can throttle them with [`chaos aws`](docs/chaos/call-faults.md). With `--strict`, [these quotas](docs/differences/rules.md#request-quotas) apply. Lenient: `kms-request-rate`, `key-store-rate`.'
    tests: [test/aws-api/aws-faults, test/aws-api/strict, aws-kms/test/request-quotas]
  - aws: GetPublicKey works while a key is `PendingImport`.
    source: Key states
    sign: ≠
    hsmlab: It returns KMSInvalidStateException, because the public key is deleted with the key material. Stricter.
  - aws: Imported material in rotated keys and in replicas
    source: ImportKeyMaterial, API Reference
    sign: =
    hsmlab: '[The same](docs/aws/kms.md#import-key-material).'
    tests: [test/kms/imported-material]
  - aws: The policy lockout safety check, and statements without Resource
    source: CreateKey, API Reference
    sign: =
    hsmlab: The default key policy is not checked.
    tests: [aws-kms/test/key-policies]
  - aws: ListRetirableGrants takes a principal of the caller's account
    source: ListRetirableGrants, API Reference
    sign: '?'
    hsmlab: A principal of another account causes no error. The response then has only grants on the caller's keys.
    tests: [aws-kms/test/grants]
  - aws: CreateCustomKeyStore checks the cluster, its networks and the trust anchor
    source: Create an AWS CloudHSM key store
    sign: =
    hsmlab: The same.
    tests: [test/kms/key-stores]
  - aws: "A request with several mistakes gets the first error of this order: its members, a ciphertext of another key, the key's usage, its state, its spec. A dry run of RevokeGrant does not look for the grant."
    source: the KMS tests of Floci
    sign: =
    hsmlab: The same.
    tests: [aws-kms/test/error-order]
  - aws: States of a key store, and ConnectionErrorCode
    source: Troubleshooting a custom key store
    sign: =
    hsmlab: The same.
    tests: [aws-kms/test/key-stores]
  - aws: Whether a backup of the cluster makes calls of a key store fail
    source: Troubleshooting a custom key store
    sign: '?'
    hsmlab: Some fail with KMSInvalidStateException, the general failure of a key store. AWS advises a retry, which the SDKs do not make for you.
    tests: [test/calls/recording]
  - aws: The KeyState of a key whose material was deleted from the HSMs. Two pages of AWS's guide disagree.
    source: Key states; Troubleshooting a custom key store
    sign: '?'
    hsmlab: The key stays Enabled until its next use, which fails. Then it is Unavailable.
    tests: [chaos/kms-key-deleted.yaml]
  - aws: How long a call waits for unresponsive HSMs
    source: –
    sign: '?'
    hsmlab: Five seconds.
    tests: [chaos/kms-network-cut.yaml]
S3, EBS, RDS and Redshift:
  - aws: If two writes overlap and one is conditional, it may fail with status 409.
    topic: S3
    source: Conditional writes
    sign: ≈
    hsmlab: 'The later write fails with status 412. Uncaught: values.'
  - aws: Codes and members of errors
    topic: S3
    source: AWS responses that LocalStack has recorded
    sign: ≠
    hsmlab: 'The same, with four exceptions. The error for an invalid date has no `ArgumentValue`. A read with an SSE-C key of the wrong size returns InvalidArgument instead of AccessDenied. A request with two errors may be answered with the other one. `Tagging` without `TagSet` is refused. Uncaught: values.'
    tests: [aws-s3/test/responses]
  - aws: Members of successful responses
    topic: S3
    source: AWS responses that LocalStack has recorded
    sign: ≠
    hsmlab: 'Metadata is not encoded according to RFC 2047. `Location` is a path, and `EU` is returned as eu-west-1. The `NextKeyMarker` of a list of uploads may be a common prefix. Encrypted multipart uploads return CRC64NVME. An unknown version id is treated as deleted. Lists lack `x-amz-bucket-region`. Uncaught: values.'
  - aws: SSE-KMS and SSE-C need HTTPS
    topic: S3
    source: Protecting data with encryption
    sign: ≠
    hsmlab: 'They work over plain HTTP too. `hsmlab env` sets an HTTP endpoint. Uncaught: network.'
    tests: [test/s3/objects]
  - aws: Signature Version 2 in presigned URLs
    topic: S3
    source: Authenticating Requests (AWS Signature Version 2)
    sign: ≈
    hsmlab: 'It is accepted without `--iam`, and refused with it. Uncaught: credentials.'
    tests: [test/aws-api/s3-edge]
  - aws: Lifecycle rules move objects to other storage classes
    topic: S3
    source: Transitioning objects
    sign: ≠
    hsmlab: 'Objects keep their storage class. Uncaught: waits.'
  - aws: Content-MD5 and checksums of configuration documents are verified
    topic: S3
    source: Amazon S3 API Reference
    sign: ≈
    hsmlab: 'They are accepted without a comparison. Those of objects and parts are verified. Uncaught: account.'
  - aws: Storage quotas of a Region
    topic: EBS
    source: Amazon EBS quotas
    sign: ≠
    hsmlab: 'A Region holds 100,000 snapshots, and there is no quota for volumes. Uncaught: account.'
  - aws: AWS sends events that say why a database failed or lost its key.
    topic: RDS and Redshift
    source: –
    sign: ≠
    hsmlab: 'hsmlab reports the reason in `StatusInfos` (RDS) and `ModifyStatus` (Redshift) instead. Uncaught: values.'
    tests: [aws-databases/test/rds-instances]
  - aws: Changes wait for the maintenance window; backups are taken every day
    topic: RDS and Redshift
    source: Modifying an Amazon RDS DB instance
    sign: ≠
    hsmlab: 'Changes take effect immediately, and there are no scheduled backups. Uncaught: waits.'
    tests: [aws-databases/test/rds-instances]
  - aws: Redshift has its own quotas, and user names have up to 128 characters.
    topic: RDS and Redshift
    source: Quotas and limits in Amazon Redshift
    sign: ≠
    hsmlab: 'hsmlab allows 20 subnet groups, and otherwise applies the quotas of RDS: 40 clusters and 100 manual snapshots per Region, and names of up to 63 characters. Nodes are not counted. Rule: `subnet-groups`. Uncaught: account.'
    tests: [aws-databases/test/quotas]
  - aws: 'Tags may contain only letters, digits, white space and `_ . : / = + - @`'
    topic: S3
    source: AWS responses that LocalStack has recorded
    sign: =
    hsmlab: 'Other characters return InvalidTag. Rule: `tag-characters`.'
    tests: [test/aws-api/strict]
  - aws: Storage classes differ in price and retrieval time.
    topic: S3
    source: Understanding storage classes
    sign: ≈
    hsmlab: 'Reading or copying an object in GLACIER or DEEP_ARCHIVE returns InvalidObjectState. hsmlab has no RestoreObject, so such an object stays unreadable while the rule is on. Other classes are only labels. Rule: `archived-object`.'
    tests: [test/aws-api/strict]
  - aws: Snapshots and copies take time
    topic: EBS
    source: Create Amazon EBS snapshots
    sign: ≠
    hsmlab: 'They are complete when the call returns. With `--strict` and `--time-scale real`, they are pending for a minute. Lenient: `new-snapshot`.'
    tests: [aws-ec2/test/blocks, test/aws-api/strict]
  - aws: S3 Control manages access points, jobs and account settings.
    topic: S3
    source: S3 Control, API Reference
    sign: ≠
    hsmlab: It supports only bucket tags. Stricter.
    tests: [test/s3/bucket-settings]
  - aws: Browsers can upload objects with HTML forms (POST).
    topic: S3
    source: Browser-Based Uploads Using POST, API Reference
    sign: ≠
    hsmlab: Refused. Stricter.
    tests: [test/aws-api/s3-edge]
  - aws: CORS rules only control whether a web page may read the response. The request itself is always served.
    topic: S3
    source: Using cross-origin resource sharing, S3 User Guide
    sign: ≠
    hsmlab: A request without a matching rule is [refused](docs/aws/requests.md#web-pages). Stricter.
    tests: [test/aws-api/browsers]
  - aws: A cluster answers queries while its encryption changes
    topic: RDS and Redshift
    source: Amazon Redshift database encryption
    sign: ≠
    hsmlab: It accepts no connections while its files are copied. Stricter.
    tests: [aws-databases/test/redshift-keys]
  - aws: A database without a named subnet group is in the default VPC
    topic: RDS and Redshift
    source: AWS CLI examples
    sign: ≈
    hsmlab: Its description has no `DBSubnetGroup` or `VpcId`. Clusters have no `NextMaintenanceWindowStartTime`. Stricter.
  - aws: Keys are listed in the order of their UTF-8 bytes
    topic: S3
    source: Listing object keys programmatically
    sign: =
    hsmlab: The same.
    tests: [aws-s3/test/listing/walk]
  - aws: An object without a checksum gets CRC64NVME
    topic: S3
    source: Checking object integrity
    sign: =
    hsmlab: The same.
    tests: [adapter-node/test/files/checksums]
  - aws: Ranges of parts, `+` in a copy source, times in whole seconds, the three states of a legal hold
    topic: S3
    source: AWS responses that LocalStack has recorded
    sign: =
    hsmlab: The same.
    tests: [aws-s3/test/uploads/parts, aws-s3/test/responses]
  - aws: The ETag is the object's MD5 with SSE-S3, but not with SSE-KMS or SSE-C.
    topic: S3
    source: Object, API Reference
    sign: =
    hsmlab: The same.
    tests: [aws-s3/test/objects/objects]
  - aws: How long S3 uses a bucket key
    topic: S3
    source: 'Bucket Keys: "a limited time"'
    sign: '?'
    hsmlab: Five minutes.
  - aws: How policy conditions on encryption apply to the parts of an upload, and to default encryption
    topic: S3
    source: UploadPart, API Reference
    sign: '?'
    hsmlab: Conditions are evaluated only against the headers of the request that started the upload.
    tests: [aws-s3/test/permissions]
  - aws: A policy for `*` is public, unless it has fixed values for one of the listed condition keys, or IP ranges no wider than /8, or /32 for IPv6. RestrictPublicBuckets then admits only the owner's account and AWS services.
    topic: S3
    source: 'Blocking public access: The meaning of "public"'
    sign: =
    hsmlab: 'The same. Each Allow statement is classified alone, so a Deny does not make a policy private (AWS: unknown).'
    tests: [policy/test/public-policy, aws-s3/test/permissions]
  - aws: A rule's transitions lead to colder classes, respect minimum storage durations, and precede its expiration
    topic: S3
    source: Transitioning objects; aws-emulator-evaluation-suite
    sign: ≈
    hsmlab: The same. Only the message for a short gap is known to be AWS's. Messages show only the prefix of a filter. Neutral.
    tests: [aws-s3/test/lifecycle/transitions]
  - aws: A CORS document is limited to 64 KB.
    topic: S3
    source: PutBucketCors, API Reference
    sign: =
    hsmlab: The same. AWS states no limits for other documents.
    tests: [aws-s3/test/documents]
  - aws: A `response-content-disposition` with characters outside ISO-8859-1 returns InvalidArgument.
    topic: S3
    source: AWS responses in public bug reports
    sign: =
    hsmlab: The same, for all `response-` parameters.
    tests: [test/s3/odd-names]
  - aws: Volume types, with their limits on size, IOPS and throughput
    topic: EBS
    source: CreateVolume, Amazon EC2 API Reference
    sign: =
    hsmlab: The same limits. Volumes are as fast as your disk.
    tests: [aws-ec2/test/limits]
  - aws: Blocks of 512 KiB
    topic: EBS
    source: EBS direct APIs
    sign: =
    hsmlab: Blocks that were never written are not listed, and read as zeros.
    tests: [aws-ec2/test/blocks]
  - aws: 'Redshift has four tiers of keys: a root key, a cluster key, a database key, and a random key for each block.'
    topic: RDS and Redshift
    source: Amazon Redshift database encryption
    sign: ≈
    hsmlab: The same four tiers, but all blocks share one random key, and AES-XTS gives each page its own tweak. Neutral.
    tests: [aws-databases/test/redshift-keys]
  - aws: A rotation replaces the cluster key of the cluster and its snapshots, and the database key of the cluster.
    topic: RDS and Redshift
    source: Amazon Redshift database encryption
    sign: =
    hsmlab: Open connections are closed once.
    tests: [aws-databases/test/redshift-keys]
  - aws: The error when Redshift cannot use a KMS key
    topic: RDS and Redshift
    source: –
    sign: '?'
    hsmlab: '`InvalidParameterValue` with the reason of KMS; `UnauthorizedOperation` for a missing permission.'
    tests: [aws-databases/test/redshift-keys]
  - aws: Redshift's HSM support is for CloudHSM Classic, which is closed to new customers. DC2 and RA3 nodes do not support HSMs.
    topic: RDS and Redshift
    source: Amazon Redshift database encryption
    sign: ≈
    hsmlab: Creating or using an HSM client certificate or configuration returns `UnsupportedOperation`. Their lists are empty. Neutral.
    tests: [aws-databases/test/redshift-clusters]
CloudWatch and CloudTrail:
  - aws: GetMetricData picks one unit if the data has several. If queries differ in statistic or period, it adds these to their labels.
    topic: CloudWatch
    source: AWS responses that LocalStack has recorded
    sign: ≠
    hsmlab: 'The same, but labels never include dimensions, and placeholders such as `${MAX}` are not replaced. Uncaught: values.'
    tests: [aws-cloudwatch/test/responses]
  - aws: '`StateReasonData` has the evaluated data points, and the history has the old and new settings'
    topic: CloudWatch
    source: aws-emulator-evaluation-suite; published responses
    sign: ≈
    hsmlab: 'The same, for the newest 30 data points. `evaluatedDatapoints` lists all of them, where AWS may list only those that decided the state. Uncaught: values.'
    tests: [aws-cloudwatch/test/cloudwatch]
  - aws: Data points become available after some minutes, and are kept for 15 months at decreasing resolution.
    topic: CloudWatch
    source: PutMetricData, API Reference
    sign: ≠
    hsmlab: 'They are available immediately, and are kept for 15 days at their original resolution. AWS documents no fixed delay. Uncaught: waits.'
    tests: [aws-cloudwatch/test/history]
  - aws: Actions, composite alarms, anomaly detection, Metrics Insights, trimmed means
    topic: CloudWatch
    source: –
    sign: ≠
    hsmlab: 'Actions are stored, but never executed. The other features are refused. Uncaught: account.'
    tests: [aws-cloudwatch/test/math]
  - aws: Log files are delivered about every five minutes, and digest files every hour.
    topic: CloudTrail
    source: CloudTrail log files; Digest file structure
    sign: ≠
    hsmlab: "They are delivered every few seconds while there are calls. Use `--time-scale real` for AWS's intervals. Uncaught: waits."
    tests: [aws-cloudtrail/test/trails]
  - aws: The name of a log file contains the time of its delivery.
    topic: CloudTrail
    source: Finding your CloudTrail log files
    sign: ≠
    hsmlab: "It contains the time of the file's first event. Uncaught: values."
    tests: [aws-cloudtrail/test/trails]
  - aws: The key that signs digests changes from time to time
    topic: CloudTrail
    source: ListPublicKeys, API Reference
    sign: ≠
    hsmlab: 'Each Region keeps the same key. AWS does not say when the key changes. Uncaught: values.'
    tests: [aws-cloudtrail/test/trails]
  - aws: Basic and advanced event selectors
    topic: CloudTrail
    source: Logging data events
    sign: ≠
    hsmlab: 'Data events exist only for S3 objects and the blocks of EBS snapshots. Any well-formed `resources.type` is accepted. The API model does not list the valid types. Uncaught: account.'
    tests: [aws-cloudtrail/test/trails, aws-cloudtrail/test/aws-suite/selectors]
  - aws: Some S3 events are named differently from their operations.
    topic: CloudTrail
    source: Amazon S3 CloudTrail events, S3 User Guide
    sign: =
    hsmlab: 'The event names are the same. A selector with the name of the operation matches nothing. Rule: `selector-name`.'
    tests: [test/cloudtrail/names, aws-cloudtrail/test/names]
  - aws: A trail can deliver events to a log group.
    topic: CloudTrail
    source: Sending events to CloudWatch Logs
    sign: ≈
    hsmlab: "The group must exist in the trail's account and Region. With `--iam`, the role must exist and trust CloudTrail. Nothing is delivered, and GetTrailStatus says so. Rule: `trail-log-group`."
    tests: [test/ebs/client-instance, aws-cloudtrail/test/aws-suite/trails]
  - aws: HsmSessionCount counts the open connections to an HSM, of which 2,048 are allowed. It may include two connections of AWS's monitoring.
    topic: CloudWatch
    source: Getting CloudWatch metrics for AWS CloudHSM
    sign: ≈
    hsmlab: 'The limit is the same, but an idle HSM reports 0. With `--strict`, CloudWatch adds the two connections. Lenient: `idle-sessions`.'
    tests: [test/aws-api/strict-clusters]
  - aws: Events can be looked up after about 15 minutes, for 90 days
    topic: CloudTrail
    source: Working with CloudTrail event history
    sign: ≠
    hsmlab: 'Write events are available immediately, and read events within 100 ms. Both are kept for 90 days. With `--strict` and `--time-scale real`, they appear after 15 minutes. Lenient: `recent-event`.'
    tests: [aws-cloudtrail/test/lookup-events, test/aws-api/strict]
  - aws: LookupEvents allows two calls a second.
    topic: CloudTrail
    source: LookupEvents, API Reference
    sign: ≠
    hsmlab: 'Calls are not limited. With `--strict`, further calls get ThrottlingException. Lenient: `lookup-rate`.'
    tests: [test/cloudtrail/event-history, test/aws-api/strict]
  - aws: hsm2m.medium publishes five metrics, for each Region, cluster and HSM.
    topic: CloudWatch
    source: Getting CloudWatch metrics for AWS CloudHSM
    sign: ≠
    hsmlab: The same. The additional metrics of hsm1.medium have no data. Stricter.
    tests: [test/cloudwatch/alarms]
  - aws: Metrics of KMS
    topic: CloudWatch
    source: Monitor KMS keys with Amazon CloudWatch
    sign: ≠
    hsmlab: The same, except for the metrics of external key stores. Stricter.
    tests: [test/cloudwatch/alarms]
  - aws: ListTagsForResource of a deleted alarm returns no tags
    topic: CloudWatch
    source: AWS responses that LocalStack has recorded
    sign: ≠
    hsmlab: It returns ResourceNotFoundException, as for any unknown alarm. Stricter.
  - aws: '`EvaluationWindow`, `WarmUpConfiguration` and `ActionConfiguration` of an alarm'
    topic: CloudWatch
    source: PutMetricAlarm, API Reference
    sign: ≠
    hsmlab: Refused. Stricter.
    tests: [test/aws-api/request-members]
  - aws: 'CloudHSM logs six service events: DeleteBackup for an expired backup, BackupDeletedPermanently, MigrationStart, MigrationEnd, RollbackStart and RollbackEnd.'
    topic: CloudTrail
    source: Working with AWS CloudTrail and AWS CloudHSM, CloudHSM User Guide
    sign: ≠
    hsmlab: Only CloudHSM's API calls are recorded. `hsmlab replay` shows the other changes. Stricter.
  - aws: Insights, event data stores, organization trails, SNS
    topic: CloudTrail
    source: –
    sign: ≠
    hsmlab: Refused. Stricter.
    tests: [test/aws-api/request-members]
  - aws: The units and period of CloudHSM's metrics, and what a failed HSM reports
    topic: CloudWatch
    source: –
    sign: '?'
    hsmlab: The unit is None. Queries and alarms for Count, the unit in Dynatrace's reference, match too. On AWS only one can, so leave `Unit` out. There is one sample a minute, and the metrics of a Region exist both without a dimension and with `Region`, which Grafana's plug-in lists. A failed HSM reports only HsmUnhealthy, with the value 1.
    tests: [test/cloudwatch/alarms, test/aws-api/strict-clusters]
  - aws: '"M out of N" alarms, and the treatment of missing data'
    topic: CloudWatch
    source: Using Amazon CloudWatch alarms
    sign: =
    hsmlab: The same.
    tests: [aws-cloudwatch/test/evaluate-alarm]
  - aws: Names of metrics and dimensions are printable ASCII, and not blank
    topic: CloudWatch
    source: Dimension, API Reference
    sign: =
    hsmlab: The same, in PutMetricData and PutMetricAlarm.
    tests: [aws-cloudwatch/test/responses]
  - aws: The length of the evaluation range, and the text of `StateReason`
    topic: CloudWatch
    source: –
    sign: '?'
    hsmlab: The range is two periods longer than the evaluation periods, as in the tables of AWS's guide. The reason starts with the same text as on AWS.
    tests: [aws-cloudwatch/test/evaluate-alarm]
  - aws: The members of a record, and the details that KMS logs for each operation
    topic: CloudTrail
    source: CloudTrail record contents; Logging AWS KMS API calls, KMS Developer Guide
    sign: =
    hsmlab: Over plain HTTP, `tlsDetails` has only the host.
    tests: [aws-cloudtrail/test/records, aws-cloudtrail/test/aws-suite/events]
  - aws: The use of another account's key is recorded in both accounts
    topic: CloudTrail
    source: Logging AWS KMS API calls, KMS Developer Guide
    sign: =
    hsmlab: The same.
    tests: [aws-cloudtrail/test/records]
  - aws: Data events are delivered to both the caller and the bucket's owner. The event for DeleteObjects lists no keys.
    topic: CloudTrail
    source: Amazon S3 CloudTrail events, S3 User Guide
    sign: =
    hsmlab: The same.
    tests: [test/cloudtrail/s3-data-events]
  - aws: Which resources LookupEvents lists for an event
    topic: CloudTrail
    source: –
    sign: '?'
    hsmlab: All resources that appear in the request or the response. You can also look up a KMS key by its id, and a bucket by its ARN.
    tests: [test/cloudtrail/names]
  - aws: Requests with a wrong signature
    topic: CloudTrail
    source: –
    sign: '?'
    hsmlab: They are not recorded, because the caller is unknown.
    tests: [aws-cloudtrail/test/records]
