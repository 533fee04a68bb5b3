kms: [{ alias: alias/old }, { alias: alias/new }]
buckets: [vault]
