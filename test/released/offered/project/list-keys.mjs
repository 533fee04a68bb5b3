import { connect } from 'hsmlab/client'
const hsm = await connect({ username: 'user1', password: 'password1', timeout: 120_000 })
await hsm.listKeys()
await hsm.close()
