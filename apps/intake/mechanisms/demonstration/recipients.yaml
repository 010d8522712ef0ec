# An invented focal point for the demonstration. Its private keys are in the tests, so never register it in a real installation.
recipients:
  - id: bridge
    name: Bridge (demonstration)
    country: MD
    authority: false
    signingKey: '9Y-JoFcOXbeTx57pOuyJy7Cess1HNrObnINhQ9j7sEI'
    encryptionKey: 'qZcJnl5qgqrreMRgGgq7vaMNelh-NbmGKDlDthd4NCY'
