// Runs one job through its life cycle over gRPC and prints the result as JSON.
// Usage: node life_cycle.js jobs.proto ADDRESS
const grpc = require("@grpc/grpc-js");
const { loadSync } = require("@grpc/proto-loader");

const [proto, address] = process.argv.slice(2);
const { telha } = grpc.loadPackageDefinition(loadSync(proto, { keepCase: true, longs: Number, enums: String }));
const jobs = new telha.jobs.v1.Jobs(address, grpc.credentials.createInsecure());
const call = (name, request) =>
  new Promise((resolve, reject) => jobs[name](request, (error, reply) => (error ? reject(error) : resolve(reply))));

async function runLifeCycle() {
  const scope = { name: "acme" };
  await call("Enqueue", { scope, job: { kind: "mail", payload: Buffer.from("hello") } });
  const lease = async () => (await call("LeaseMany", { scope, kinds: { prefixes: ["mail"] }, worker_id: "node" })).jobs[0];
  const released = await lease();
  await call("Release", { lease: released.lease });
  const current = await lease();
  const stale = await call("Complete", { lease: released.lease }).catch((error) => grpc.status[error.code]);
  const done = await call("Complete", { lease: current.lease, result: Buffer.from("sent") });
  return { payload: current.payload.toString(), stale, state: done.state, generation: current.lease.lease_generation };
}

runLifeCycle().then((result) => {
  console.log(JSON.stringify(result));
  jobs.close();
});
