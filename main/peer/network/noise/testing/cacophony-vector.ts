/**
 * The vector for this protocol from Cacophony, which the Noise project lists as its test vectors:
 * https://github.com/haskell-cryptography/cacophony, vectors/cacophony.txt, public domain (Unlicense).
 */
export const CACOPHONY_VECTOR = {
  protocol_name: 'Noise_NN_25519_ChaChaPoly_SHA256',
  init_prologue: '4a6f686e2047616c74',
  init_ephemeral: '893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a',
  resp_prologue: '4a6f686e2047616c74',
  resp_ephemeral: 'bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b',
  handshake_hash: '9223fec1b892ec9d0dc2fb3bbeb261f170d1ea679f9c44ccf34aa131b4f5d97e',
  messages: [
    {
      payload: '4c756477696720766f6e204d69736573',
      ciphertext:
        'ca35def5ae56cec33dc2036731ab14896bc4c75dbb07a61f879f8e3afa4c79444c756477696720766f6e204d69736573',
    },
    {
      payload: '4d757272617920526f746862617264',
      ciphertext:
        '95ebc60d2b1fa672c1f46a8aa265ef51bfe38e7ccb39ec5be34069f144808843a0ff96bdf86b579ef7dbf94e812a7470b903c20a85a87e3a1fe863264ae547',
    },
    {
      payload: '462e20412e20486179656b',
      ciphertext: 'eb1a3e3d80c1792b1bb9cb0e1382f8d8322bfb1ca7c4c8517bb686',
    },
    {
      payload: '4361726c204d656e676572',
      ciphertext: 'c781b198d2a974eb1da2c7d518c000cf6396de87ca540963c03713',
    },
    {
      payload: '4a65616e2d426170746973746520536179',
      ciphertext: 'c77048eb6919fdfe8fe45842bfc5b8d1ff50d1e20c717453ccdfe6176d805b996d',
    },
    {
      payload: '457567656e2042f6686d20766f6e2042617765726b',
      ciphertext: '61834d7069dcfb7a1adf8d5ac910f83fa04c73a67789895c6f5f995c5db2ce88e49b124178',
    },
  ],
};
