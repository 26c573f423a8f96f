//! The peers' side of the jobs that `unit_compare` times (tests/bench/unit.h). Each function
//! prepares its inputs, calls `start`, and then does its job `count` times.
use curve25519_dalek::{RistrettoPoint, Scalar, traits::MultiscalarMul};
use elastic_elgamal::app::{ChoiceParams, EncryptedChoice, SingleChoice};
use elastic_elgamal::{Keypair, group::Ristretto};
use std::hint::black_box;

fn one_of_five() -> ChoiceParams<Ristretto, SingleChoice> {
    ChoiceParams::single(Keypair::generate(&mut rand::rng()).public().clone(), 5)
}

#[unsafe(no_mangle)]
pub extern "C" fn peer_make_ballot(count: usize, start: extern "C" fn()) {
    let params = one_of_five();
    start();
    for _ in 0..count {
        black_box(EncryptedChoice::single(&params, 1, &mut rand::rng()));
    }
}

#[unsafe(no_mangle)]
pub extern "C" fn peer_verify_ballot(count: usize, start: extern "C" fn()) {
    let params = one_of_five();
    let ballot = EncryptedChoice::single(&params, 1, &mut rand::rng());
    start();
    for _ in 0..count {
        black_box(&ballot).verify(&params).unwrap();
    }
}

#[unsafe(no_mangle)]
pub extern "C" fn peer_sum_32(count: usize, start: extern "C" fn()) {
    let random = || Scalar::from_bytes_mod_order(rand::random());
    let scalars = [(); 32].map(|()| random());
    let points = [(); 32].map(|()| RistrettoPoint::mul_base(&random()));
    start();
    for _ in 0..count {
        black_box(RistrettoPoint::multiscalar_mul(black_box(&scalars), &points));
    }
}
