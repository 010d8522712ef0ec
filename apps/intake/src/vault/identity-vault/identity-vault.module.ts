import { Global, Module } from '@nestjs/common';
import { DIGEST_KEYING } from '@safeguard/persistence';
import { IdentityVault } from './identity-vault.service.js';

/** Needs the `KeyStore` of the application. */
@Global()
@Module({
  providers: [
    IdentityVault,
    {
      provide: DIGEST_KEYING,
      inject: [IdentityVault],
      useFactory: (vault: IdentityVault) => (digest: string) => [vault.keyedDigests('requests')(digest)],
    },
  ],
  exports: [IdentityVault, DIGEST_KEYING],
})
export class IdentityVaultModule {}
