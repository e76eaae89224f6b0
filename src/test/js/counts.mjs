// Writes, reads and commits, and prints what it did: the records in each of two partitions, the
// records that it read, and its commits.
//
//   node counts.mjs ADDRESS NAME

import { Consumer, MessagesStreamModes, Producer, stringSerializers } from '@platformatic/kafka'

const [address, name] = process.argv.slice(2)
const common = { clientId: name, bootstrapBrokers: [address], retries: 50, retryDelay: 100 }
const written = [0, 0]

const producer = new Producer({ ...common, serializers: stringSerializers })
for (let i = 0; i < 30; i++) {
  const { offsets } = await producer.send({ messages: [{ topic: name, key: `key${i % 5}`, value: 'tea' }], acks: -1 })
  offsets?.forEach(each => written[each.partition]++)
}
await producer.close()

const consumer = new Consumer({ ...common, groupId: name, sessionTimeout: 41000, maxWaitTime: 200 })
const stream = await consumer.consume({ topics: [name], mode: MessagesStreamModes.EARLIEST, autocommit: false })
let read = 0
let commits = 0
const newest = new Map()
for await (const message of stream) {
  newest.set(message.partition, message)
  if (++read % 10 === 0) {
    for (const each of newest.values()) {
      await each.commit()
      commits++
    }
    newest.clear()
  }
  if (read === written[0] + written[1]) {
    break
  }
}
console.log([...written, read, commits].join(' '))
process.exit(0)
