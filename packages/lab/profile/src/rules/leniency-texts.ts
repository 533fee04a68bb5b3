import type { Leniency } from '@hsmlab/ports'

/** What the program did, and what it must do on AWS. docs/appendix/differences.md has the sources. */
export const LENIENCY_TEXTS: Readonly<Record<Leniency, readonly [evidence: string, advice: string]>> = {
  failover: [
    'A call moved to another HSM, because its HSM was lost or silent.',
    'On AWS, a call on a lost HSM fails. Retry HSM operations in the program.',
  ],
  'repeated-request': [
    'A request was sent again after the connection to its HSM was lost.',
    'On AWS, the call fails and may have taken effect. Retry it, and first check whether its key or change exists.',
  ],
  'stale-address': [
    'The program started although no reachable HSM had one of its configured addresses.',
    'On AWS, the start fails. Run the configure tool with --cluster-id before each start of the program.',
  ],
  'client-address': [
    'A client had no HSM address, although a configure tool had written into its installation.',
    'On AWS, the client cannot start. Each client has its own configure tool: run it with -a or --cluster-id.',
  ],
  'cluster-ca': [
    "A configured client had no CA certificate, or one that did not sign the cluster's certificate.",
    "On AWS, the client cannot connect. Copy the cluster's customerCA.crt to the client, or name it with --hsm-ca-cert.",
  ],
  'cluster-without-id': [
    'cloudhsm-cli used one of several clusters, which was configured with -a.',
    'On AWS, that cluster has no id and cannot be selected. Add every cluster with add-cluster.',
  ],
  'half-client-certificate': [
    'A client certificate was configured without its key, or a key without its certificate.',
    "AWS's configure tools need --client-cert-hsm-tls-file and --client-key-hsm-tls-file in the same command.",
  ],
  'certificate-in-code': [
    'A JCE provider got its client certificate from withClientCertPath and withClientKeyPath.',
    'AWS documents no such methods. Put the certificate into cloudhsm-jce.cfg, and create the provider without a configuration.',
  ],
  'start-without-hsm': [
    'The program started while no HSM of its cluster was reachable.',
    'On AWS, C_Initialize returns CKR_GENERAL_ERROR. Retry the start.',
  ],
  'connection-quota': [
    'The program started while 900 others were connected to its cluster.',
    'A cluster on AWS takes 900 connections, and each process is one. Run fewer processes, with more threads in each.',
  ],
  'explicit-login': [
    'An explicit login of the JCE provider was repeated after a lost connection.',
    "AWS's provider repeats only the login by HSM_USER. Use that login, or log in again after an AuthenticationException.",
  ],
  'second-provider': [
    'The program created a second CloudHsmProvider without a configuration.',
    'AWS allows one such provider in a process. Use Security.getProvider("CloudHSM").',
  ],
  'session-callback': [
    'C_OpenSession got pApplication or a Notify callback.',
    "CloudHSM returns CKR_ARGUMENTS_BAD. Pass NULL_PTR for both. OpenSSL's pkcs11-provider needs: pkcs11-module-quirks = no-session-callbacks",
  ],
  'long-pin': [
    "The program read the token's PIN limits, and logged in with a PIN of more than 32 bytes.",
    'CloudHSM reports a maximum of 32 bytes, so a program that checks this limit refuses the PIN. Run with --strict or HSMLAB_STRICT=true to test that, or shorten the PIN.',
  ],
  'non-private-key': [
    'A template had CKA_PRIVATE false for a key, or true for a certificate.',
    'CloudHSM returns CKR_ATTRIBUTE_VALUE_INVALID. Leave the attribute out, or, for a key, give pkcs11-tool the option --private.',
  ],
  'non-sensitive-key': [
    'A template had CKA_SENSITIVE false, or the program read the value of a secret key.',
    'CloudHSM refuses both. Leave the attribute out, or give pkcs11-tool the option --sensitive. To export a key, wrap it.',
  ],
  'public-key-derive': [
    'A cloudhsm-cli command set derive to true on a public key.',
    'CloudHSM refuses this change. Only the private key needs the attribute.',
  ],
  'repeated-attribute': [
    'The template of a certificate had an attribute twice.',
    'CloudHSM refuses such a template. Give each attribute once.',
  ],
  'read-only-session': [
    'A session key was created in a read-only session.',
    'CloudHSM returns CKR_SESSION_READ_ONLY. Open the session with CKF_RW_SESSION.',
  ],
  'slot-number': [
    'The program opened a session in a slot such as 1, without calling C_GetSlotList.',
    "CloudHSM's first slot is 0x2000000000000001. Take the slot from C_GetSlotList, and keep all 64 bits.",
  ],
  'own-gcm-iv': [
    "CKM_AES_GCM used the program's IV, because p11-kit's client library cannot return the HSM's IV.",
    "CloudHSM generates the IV, and takes none from a program. Load hsmlab's own module, pass 12 zero bytes, and read the IV from that buffer afterwards.",
  ],
  'short-gcm-parameter': [
    'A CK_GCM_PARAMS lacked the member ulIvBits.',
    'CloudHSM returns CKR_MECHANISM_PARAM_INVALID. Use the structure of PKCS#11 v3.0.',
  ],
  'oaep-label-pointer': [
    'An OAEP parameter had a pointer to an empty label.',
    'CloudHSM refuses this. Set pSourceData to NULL_PTR.',
  ],
  'standard-kdf': [
    'ECDH used a KDF of the PKCS#11 standard, such as CKD_SHA256_KDF.',
    'AWS lists only its own KDFs. Use CKD_CLOUDHSM_X963_SHA256_KDF or a similar one from cloudhsm_pkcs11_vendor_defs.h.',
  ],
  'public-key-without-login': [
    'The program found or read a public key before it logged in.',
    'CloudHSM shows no key before the login. Log in first, or read the public key from a file.',
  ],
  'long-hmac-key': [
    'A PKCS#11 program used CKM_SHA_1_HMAC with a key of more than 64 bytes.',
    'AWS lists 64 bytes as the limit of its PKCS#11 library. Use a shorter key, or SHA-256.',
  ],
  'long-gcm-message': [
    'A Java program encrypted more than 16,000 bytes with AES-GCM.',
    'AWS lists 16,000 bytes as the limit of its JCE provider. Encrypt the data in pieces, or with a data key.',
  ],
  'certificate-alias': [
    'setCertificateEntry replaced a certificate in the CloudHSM key store.',
    "AWS's key store throws KeyStoreException. Call deleteEntry first.",
  ],
  'zero-iv-unwrap': [
    'A Java program unwrapped a key with AES/CBC/NoPadding and an IV of zeros.',
    'hsm2m.medium refuses that IV. Wrap the key with a random IV, or use AESWrap/ECB/PKCS5Padding.',
  ],
  'pkcs1-decryption': [
    'C_DecryptInit refused CKM_RSA_PKCS in a FIPS cluster.',
    'CloudHSM accepts that call and then fails C_Decrypt, so a fallback after C_DecryptInit does not run. Use CKM_RSA_PKCS_OAEP.',
  ],
  'token-attribute': [
    'A cloudhsm-cli command set the attribute token.',
    'CloudHSM CLI refuses this attribute. Leave it out, and use --session for a session key.',
  ],
  'weak-ecdsa-hash': [
    'cloudhsm-cli or OpenSSL signed with ECDSA and a hash that is weaker than the curve, in a FIPS cluster.',
    "AWS's clients refuse that. Use a hash that is at least as strong as the curve, and TLS 1.2 or newer.",
  ],
  'engine-oaep': [
    'The OpenSSL engine encrypted or decrypted with RSA-OAEP and a key of the HSMs.',
    "AWS's engine fails with a division by zero. Use the PKCS#11 library or the JCE provider.",
  ],
  'provider-openssl': [
    'The provider cloudhsm ran in an OpenSSL older than 3.2.',
    "AWS's provider needs OpenSSL 3.2 or newer. Upgrade OpenSSL, or use the engine.",
  ],
  'bare-rsa-digest': [
    'A cloudhsm-cli command for rsa-pkcs got a bare hash as its digest.',
    'CloudHSM CLI needs a DER DigestInfo (RFC 8017, section 9.2). Put its prefix before the hash.',
  ],
  'share-limit': [
    'A key was shared with more than seven crypto users.',
    'CloudHSM allows seven beside the owner. Let several programs use the same crypto user.',
  ],
  'replicate-changed-key': [
    'A key was replicated over an outdated version of itself.',
    'On AWS, the replication fails. Delete the key in the destination cluster first.',
  ],
  'user-downgrade': [
    'A user was replicated from hsm2m.medium to hsm1.medium.',
    'CloudHSM refuses this direction. Create the user in the destination cluster.',
  ],
  'user-attributes': [
    'A user was replicated although its lock, quorum or MFA status differed between HSMs of the two clusters.',
    'CloudHSM refuses this. Repair the user in the source cluster, or delete the user in the destination cluster first.',
  ],
  'logged-in-password': [
    'An admin changed the password of another user who was logged in.',
    "CloudHSM refuses this. Stop the user's programs first, or let the user change the password.",
  ],
  'der-trust-anchor': [
    'A certificate in DER format was registered as a trust anchor.',
    'CloudHSM CLI accepts only PEM. Convert the certificate first.',
  ],
  'repeated-trust-anchor': [
    'A trust anchor was registered although an HSM already had it.',
    'CloudHSM CLI repairs the other HSMs, but fails. List the trust anchors first, or accept that error.',
  ],
  'cli-login': [
    'A cloudhsm-cli command searched for keys without a login, or an admin ran key generate-file.',
    'CloudHSM CLI refuses both. Log in as a crypto user, and check that the login succeeded.',
  ],
  'early-hsm': [
    'CreateHsm followed the activation of a cluster, without DescribeClusters in between.',
    'On AWS, the cluster stays INITIALIZED for about 80 s, and refuses the call. Wait until it is ACTIVE.',
  ],
  'change-during-join': [
    'A user, quorum or mTLS setting was changed after CreateHsm, without DescribeClusters in between.',
    'On AWS, the new HSM can miss that change permanently. Wait until the HSM is ACTIVE.',
  ],
  'federated-cluster': [
    "A federated user created an account's first cluster.",
    'On AWS, that user cannot create the service-linked role. Let an IAM user create the role first.',
  ],
  'linked-role-in-use': [
    "CloudHSM's service-linked role was deleted while the account had a cluster.",
    'On AWS, the deletion task fails. Delete all clusters first.',
  ],
  'recent-log-event': [
    'CloudWatch Logs returned an audit record that was less than 5 s old.',
    'On AWS, delivery takes seconds to minutes. Poll for the record.',
  ],
  'idle-sessions': [
    'An alarm on HsmSessionCount had a threshold below 2.',
    "On AWS, an idle HSM may report two sessions of AWS's monitoring. Allow for them in the threshold.",
  ],
  'kms-request-rate': [
    'A KMS call that manages keys, aliases, tags or grants exceeded its request quota.',
    'AWS returns ThrottlingException. Slow these calls down, and retry with backoff.',
  ],
  'key-store-rate': [
    'A KMS call exceeded the quota of a CloudHSM key store, which is 1,800 operations a second.',
    'AWS returns ThrottlingException, and does not raise this quota. Cache data keys, or use S3 Bucket Keys.',
  ],
  'new-grant': [
    'A KMS call was allowed only by a new grant, and did not pass its token.',
    'On AWS, a new grant can take minutes to take effect. Pass the token from CreateGrant in GrantTokens.',
  ],
  'grant-token': [
    'A KMS call passed a malformed grant token.',
    'AWS returns InvalidGrantTokenException. Pass the GrantToken from CreateGrant, not the GrantId.',
  ],
  'new-replica': [
    'A replica key was used within 5 s of ReplicateKey.',
    'On AWS, the key is still Creating, and the call gets KMSInvalidStateException. Wait until DescribeKey shows Enabled.',
  ],
  'policy-principal': [
    'A key policy named a user or role that does not exist.',
    'AWS returns MalformedPolicyDocumentException. Create the principal first.',
  ],
  'tag-characters': [
    'An S3 tag had a character that AWS does not allow.',
    'AWS returns InvalidTag. Use letters, digits, white space and _ . : / = + - @',
  ],
  'archived-object': [
    'An object in GLACIER or DEEP_ARCHIVE was read or copied.',
    'AWS returns InvalidObjectState. Restore the object first, or use GLACIER_IR.',
  ],
  'key-pair': [
    'RunInstances named a key pair that does not exist.',
    'AWS returns InvalidKeyPair.NotFound. Create or import the key pair first.',
  ],
  'instance-profile': [
    'An EC2 call named an instance profile that does not exist.',
    'AWS returns InvalidParameterValue. Create the profile first.',
  ],
  'new-snapshot': [
    'An EBS snapshot was used within a minute of its creation.',
    'On AWS, the snapshot may still be pending, and the call then fails. Wait for the state completed.',
  ],
  'subnet-groups': [
    'Redshift got more than 20 cluster subnet groups in a Region.',
    'AWS returns ClusterSubnetGroupQuotaExceeded. Share subnet groups between clusters.',
  ],
  'cluster-log-group': [
    'CreateLogGroup named the group of a cluster that already has audit events.',
    'AWS returns ResourceAlreadyExistsException. Create the group before the first HSM, or accept that error.',
  ],
  'trail-log-group': [
    'A trail named a log group or role that does not exist, or a role that does not trust CloudTrail.',
    'AWS refuses the trail. Create the group and the role first.',
  ],
  'selector-name': [
    "A trail's selector matched an S3 operation's name, which differs from the name of its event.",
    "On AWS, selectors match only CloudTrail's eventName. Use that name.",
  ],
  'recent-event': [
    'LookupEvents found an event that was less than 15 minutes old.',
    'On AWS, such an event may not be visible yet. Poll for it.',
  ],
  'lookup-rate': [
    'LookupEvents was called more than twice a second.',
    'AWS returns ThrottlingException. Slow these calls down, and retry with backoff.',
  ],
}
