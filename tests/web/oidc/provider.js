/*
 * provider.js: oidc-provider on loopback, for tests/testlib/browsers/sign_in_walk.py.
 *
 *     node provider.js SETTINGS.json
 *
 * The settings have the port, the clients and the accounts.  The login form has the same element
 * ids as Keycloak's.
 */
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

const { port, clients, accounts } = JSON.parse(readFileSync(process.argv[2], "utf8"));
const key = (...kind) => generateKeyPairSync(...kind).privateKey.export({ format: "jwk" });

const provider = new Provider(`http://localhost:${port}`, {
  clients,
  jwks: { keys: [key("rsa", { modulusLength: 2048 }), key("ec", { namedCurve: "P-256" })] },
  cookies: { keys: [randomUUID()] },
  acrValues: ["low", "high"],
  claims: { openid: ["sub"], acr: null, email: ["email", "email_verified"] },
  features: { devInteractions: { enabled: false }, jwtUserinfo: { enabled: true } },
  pkce: { required: () => true },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, email: accounts.find((a) => a.id === sub).email, email_verified: true }),
  }),
});

async function interact(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  if (request.method === "GET") {
    response.setHeader("Content-Type", "text/html");
    response.end(`<!DOCTYPE html><title>Login</title><form method="post">
      <input id="username" name="username"><input id="password" name="password" type="password">
      <button id="kc-login">Sign in</button><button id="cancel" name="cancel">Cancel</button>`);
    return;
  }
  const form = new URLSearchParams(await text(request));
  const account = accounts.find((a) => a.username === form.get("username"));
  let result = { error: "access_denied" };
  if (!form.has("cancel") && account?.password === form.get("password")) {
    const grant = new provider.Grant({ accountId: account.id, clientId: params.client_id });
    grant.addOIDCScope(params.scope);
    result = {
      login: { accountId: account.id, acr: account.acr },
      consent: { grantId: await grant.save() },
    };
  }
  await provider.interactionFinished(request, response, result);
}

const protocol = provider.callback();
createServer((request, response) =>
  (request.url.startsWith("/interaction/") ? interact : protocol)(request, response),
).listen(port, "127.0.0.1");
